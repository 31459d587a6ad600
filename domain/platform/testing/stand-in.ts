/** A learning platform on 127.0.0.1 that is stricter than Moodle. A message that breaks a demand gets a 400. */
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { type JSONWebKeySet, SignJWT } from 'jose';
import { checkDeepLink, checkLogin, checkTokenRequest, type Expected, ims, type Item } from './demands.ts';
import { type Registration, registrationSchema } from './demands.ts';
import { listMembers } from './class-list.ts';
import { canvasError, type Column, type Dialect, resultsOf, takeScore } from './gradebook.ts';
import { claimsOf, type Click, type ClaimedCourse, type User } from './launch-claims.ts';

export const newKey = (kid: string) => ({ kid, ...generateKeyPairSync('rsa', { modulusLength: 2048 }) });
const usualKey = newKey('first');

const membersScope = `${ims}/lti-nrps/scope/contextmembership.readonly`;

const gradesScope = (name: string): string => `${ims}/lti-ags/scope/${name}`;

const services: Record<string, { scope: string; header: string; type: string }> = {
  'GET memberships': { scope: membersScope, header: 'accept', type: 'lti-nrps.v2.membershipcontainer' },
  'GET courses': { scope: gradesScope('lineitem.readonly'), header: 'accept', type: 'lis.v2.lineitemcontainer' },
  'GET results': { scope: gradesScope('result.readonly'), header: 'accept', type: 'lis.v2.resultcontainer' },
  'POST scores': { scope: gradesScope('score'), header: 'content-type', type: 'lis.v1.score' },
};

const status = (code: number, body: string | null = null): Response => new Response(body, { status: code });
const html = (body: string): Response => new Response(body, { headers: { 'content-type': 'text/html' } });

const postingPage = (action: string, fields: Record<string, string>): Response => {
  const inputs = Object.entries(fields).map(([name, value]) => `<input type="hidden" name="${name}" value="${value}">`);
  return html(
    `<form method="post" action="${action}">${inputs.join('')}</form><script>document.forms[0].submit()</script>`,
  );
};

export class StandIn {
  readonly dialect: Dialect;
  readonly clientId = randomUUID();
  origin = '';
  key = usualKey;
  /** An administrator's choices. */
  grantsClassList = true;
  isAnonymous = false;
  issuer: string | undefined;
  tool!: Registration;
  clock = (): number => Date.now();
  toolKeys = async (): Promise<JSONWebKeySet> => (await fetch(this.tool.jwks_uri)).json() as Promise<JSONWebKeySet>;
  /** A test may replace, delay or repeat any answer. Null drops the connection. */
  meddle = (_path: string, answer: () => Promise<Response>): Promise<Response | null> => answer();
  /** The path of each request so far. */
  readonly asked: string[] = [];
  readonly tokens = new Map<string, { scopes: string[]; untilMs: number }>();
  readonly #users = new Map<string, User>();
  readonly #courses: ClaimedCourse[] = [];
  readonly #columns: Column[] = [];
  readonly #clicks: Click[] = [];
  readonly #used = new Set<string>();
  readonly #server = createServer(async (incoming, outgoing) => {
    const { method, url, headers } = incoming;
    const init = { method, headers: headers as Record<string, string>, body: (await text(incoming)) || null };
    const path = url!.split('?')[0]!;
    this.asked.push(path);
    const honest = () =>
      this.#answer(new Request(this.origin + url, init)).catch((error) => status(400, String(error)));
    const answer = await this.meddle(path, honest);
    if (answer === null) incoming.socket.destroy();
    else outgoing.writeHead(answer.status, Object.fromEntries(answer.headers)).end(await answer.text());
  });

  constructor(dialect: Dialect = 'moodle') {
    this.dialect = dialect;
  }

  /** Browsers take `localhost` for another site than 127.0.0.1. */
  async start(host: '127.0.0.1' | 'localhost' = '127.0.0.1'): Promise<this> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    this.origin = `http://${host}:${(this.#server.address() as AddressInfo).port}`;
    return this;
  }

  stop = (): void => this.#server.close().closeAllConnections();

  get expected(): Expected {
    const issuer = this.issuer ?? (this.dialect === 'canvas' ? 'https://canvas.invalid' : this.origin);
    const audience = this.dialect === 'brightspace' ? 'https://audience.invalid' : `${this.origin}/token`;
    return {
      issuer,
      audience,
      clientId: this.clientId,
      tool: this.tool,
      keys: this.toolKeys,
      nowMs: this.clock(),
      used: this.#used,
    };
  }

  addUser(role: User['role'], over: Partial<User> = {}): User {
    const sub = String(this.#users.size + 1);
    const user = { sub, role, name: `${role} ${sub}`, email: `${randomUUID()}@example.test`, ...over };
    this.#users.set(sub, user);
    return user;
  }

  /** A copy keeps the links' parameters, and gets new columns. */
  addCourse(original?: ClaimedCourse): ClaimedCourse {
    const course: ClaimedCourse = {
      id: String(this.#courses.length),
      history: original?.id ?? '',
      links: [],
      members: new Set(),
      former: new Set(),
    };
    this.#courses.push(course);
    for (const link of original?.links ?? []) this.addLink(course, link);
    return course;
  }

  unenrol(course: ClaimedCourse, user: User): void {
    course.members.delete(user);
    course.former.add(user);
  }

  /** As Moodle does by default: the course keeps its id, its staff, its links and their columns. */
  reset(course: ClaimedCourse): void {
    for (const user of course.members) if (user.role === 'Learner') this.unenrol(course, user);
    for (const { column } of course.links) column?.cells.clear();
  }

  /** What its administrator's browser opens after they paste the tool's address. */
  registrationUrl = (pasted: string): string =>
    `${pasted}?openid_configuration=${this.origin}/configuration&registration_token=once`;

  /** The page that begins a launch. */
  clickUrl = (click: Click): string => `${this.origin}/click?${this.#clicks.push(click) - 1}`;

  framed = (url: string): string => `${this.origin}/frame?${encodeURIComponent(url)}`;

  addLink(course: ClaimedCourse, item: Item): void {
    const column = item.lineItem && { ...item.lineItem, course: course.id, label: item.title, cells: new Map() };
    if (column) this.#columns.push(column);
    course.links.push({ ...item, column });
  }

  columnsUrl = ({ id }: ClaimedCourse): string =>
    `${this.origin}${this.dialect === 'canvas' ? '/api/lti' : ''}/courses/${id}`;

  membersUrl = (course: ClaimedCourse): string =>
    `${this.columnsUrl(course)}/${this.dialect === 'canvas' ? 'names_and_roles' : 'memberships'}`;

  get #setting() {
    const parameters = this.tool[`${ims}/lti-tool-configuration`]?.custom_parameters ?? {};
    return { dialect: this.dialect, isAnonymous: this.isAnonymous, parameters };
  }

  #urlOf = (column: Column): string =>
    `${this.origin}/columns/${this.#columns.indexOf(column)}${this.dialect === 'moodle' ? '?type_id=1' : ''}`;

  async #answer(request: Request): Promise<Response> {
    const { pathname, search, searchParams } = new URL(request.url);
    const { origin, expected, clientId, dialect } = this;
    const form = async () => Object.fromEntries(new URLSearchParams(await request.text()));
    const query = decodeURIComponent(search.slice(1));
    switch (`${request.method} ${pathname}`) {
      case 'GET /frame':
        return html(`<iframe width="700" height="500" src="${query}"></iframe>
          <script>onmessage = ({ data }) => (document.title = data.subject)</script>`);
      case 'GET /configuration':
        return Response.json({
          issuer: expected.issuer,
          authorization_endpoint: `${origin}/auth`,
          token_endpoint: `${origin}/token`,
          jwks_uri: `${origin}/keys`,
          registration_endpoint: `${origin}/register`,
          [`${ims}/lti-platform-configuration`]: { product_family_code: dialect },
          ...(dialect === 'brightspace' && { authorization_server: expected.audience }),
        });
      case 'POST /register': {
        if (this.tool || request.headers.get('authorization') !== 'Bearer once')
          return status(401, 'token_already_used');
        this.tool = registrationSchema.parse(await request.json());
        const deployed = dialect === 'brightspace' ? {} : { deployment_id: '1' };
        const where = dialect === 'canvas' ? deployed : { [`${ims}/lti-tool-configuration`]: deployed };
        return Response.json({ client_id: clientId, ...where });
      }
      case 'GET /keys':
        return Response.json({ keys: [{ ...this.key.publicKey.export({ format: 'jwk' }), kid: this.key.kid }] });
      case 'GET /click': {
        const hints = { login_hint: this.#clicks[Number(query)]!.user.sub, lti_message_hint: query };
        const { initiate_login_uri, redirect_uris } = this.tool;
        return postingPage(initiate_login_uri, {
          iss: expected.issuer,
          client_id: clientId,
          target_link_uri: redirect_uris[0]!,
          ...hints,
        });
      }
      case 'GET /auth':
        return this.#authorise(Object.fromEntries(searchParams));
      case 'POST /back':
        for (const item of await checkDeepLink((await form())['JWT']!, query, expected))
          this.addLink(this.#courses[Number(query)]!, item);
        return html('<p>Added.</p>');
      case 'POST /token': {
        const token = randomUUID();
        const scopes = await checkTokenRequest(await form(), expected);
        if (!this.grantsClassList && scopes.includes(membersScope)) return status(400, '{"error":"invalid_scope"}');
        this.tokens.set(`Bearer ${token}`, { scopes, untilMs: this.clock() + 3_600_000 });
        return html(JSON.stringify({ access_token: token, token_type: 'Bearer', expires_in: 3600 }));
      }
      default:
        return this.#serve(request);
    }
  }

  async #authorise(query: Record<string, string>): Promise<Response> {
    const click = this.#clicks[Number(query['lti_message_hint'])]!;
    const { nonce, state, redirect_uri } = checkLogin(query, click.user.sub, this.expected);
    const { user, course, link } = click;
    if (user.role !== 'Administrator') course.members.add(user);
    course.former.delete(user);
    const urls = {
      lineitems: this.columnsUrl(course),
      lineitem: link?.column && this.#urlOf(link.column),
      members: this.grantsClassList ? this.membersUrl(course) : undefined,
      back: `${this.origin}/back?${course.id}`,
    };
    const iat = Math.floor(this.clock() / 1000);
    const claims = { iss: this.expected.issuer, aud: this.clientId, iat, exp: iat + 60, nonce };
    const token = await new SignJWT({ ...claims, ...claimsOf(click, { ...this.#setting, urls }), ...click.claims })
      .setProtectedHeader({ alg: 'RS256', typ: 'JWT', kid: this.key.kid, ...click.header })
      .sign(
        click.header?.alg === 'HS256'
          ? this.key.publicKey.export({ format: 'der', type: 'spki' })
          : this.key.privateKey,
      );
    return postingPage(redirect_uri, { id_token: token, state });
  }

  /** It lets nobody create or change a column. */
  async #serve(request: Request): Promise<Response> {
    const url = new URL(request.url);
    const [, kind, id, part = kind] = url.pathname.replace('/api/lti', '').split('/');
    const service = services[`${request.method} ${part === 'names_and_roles' ? 'memberships' : part}`]!;
    const token = this.tokens.get(request.headers.get('authorization') ?? '');
    if (!token?.scopes.includes(service.scope) || token.untilMs < this.clock()) return status(401);
    if (request.headers.get(service.header) !== `application/vnd.ims.${service.type}+json`) return status(400);
    const column = kind === 'columns' ? this.#columns[Number(id)] : undefined;
    const course = this.#courses[Number(kind === 'columns' ? column?.course : id)];
    if (course === undefined || column?.closed === 'deleted') return status(404);
    if (service.scope === membersScope) {
      const members = listMembers(course, url.searchParams.get('rlid'), this.#setting);
      return this.#page(url, members, (some) => ({ id: url.href, context: { id }, members: some }));
    }
    if (this.dialect === 'canvas' && course.endsAt && course.endsAt.getTime() <= this.clock())
      return canvasError(422, 'This course has concluded. AGS requests will no longer be accepted for this course.');
    if (column === undefined) {
      const own = this.#columns.filter((one) => one.course === id && one.closed !== 'deleted');
      return this.#page(
        url,
        own.map((one) => ({ id: this.#urlOf(one), label: one.label, resourceId: one.resourceId })),
      );
    }
    if (part === 'results') return this.#page(url, resultsOf(column));
    const isLearner = (sub: string): boolean => {
      const user = this.#users.get(sub);
      return user?.role === 'Learner' && !course.former.has(user);
    };
    return takeScore(column, await request.json(), { dialect: this.dialect, nowMs: this.clock(), isLearner });
  }

  /** Moodle breaks if it is asked for pages. The others give one item a page here, unless Canvas is asked for more. */
  #page(url: URL, items: object[], wrap = (some: object[]): object => some): Response {
    if (this.dialect === 'moodle') return url.searchParams.has('limit') ? status(404) : Response.json(wrap(items));
    if (url.searchParams.has('per_page')) return Response.json(wrap(items));
    const page = Number(url.searchParams.get('page'));
    const following = new URL(url);
    following.searchParams.set('page', String(page + 1));
    const next = page + 1 < items.length ? `,<${following.href}>; rel="next"` : '';
    const headers = { link: `<${url.href}>; rel="current"${next}` };
    return Response.json(wrap(items.slice(page, page + 1)), { headers });
  }
}
