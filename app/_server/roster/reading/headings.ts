/** Recognises column headings in the languages that student systems use. */

/** `name` is the whole name, or the other half if one half has its own heading, as in "Name; Vorname". */
export type Heading = 'email' | 'full' | 'name' | 'given' | 'particle' | 'family';

/** Keeps only letters, in lower case and without accents, so that "E-Mail-Adresse" equals "e-mailadresse". */
const plain = (cell: string): string =>
  cell
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, '');

const words: Readonly<Record<Heading, string>> = {
  email: `mail courriel adressecourriel adresseelectronique correo correoelectronico correoinstitucional
    postaelettronica indirizzodipostaelettronica eposta epost epostadress epostadresse sahkoposti surel baruapepe
    studentemail schoolemail useremail primaryemail studentenmail schulmail hochschulmail unimail почта электроннаяпочта
    электронныйадрес пошта електроннапошта メール メールアドレス 邮箱 电子邮件 電子郵件 電子メール 이메일 البريدالإلكتروني ईमेल`,
  full: `fullname displayname studentname learnername student learner participant namesurname surnamename firstlast
    firstandlastname firstnamelastname lastnamefirstname surnamefirstname surnamegivenname familynamegivenname
    volledigenaam vollstandigername namevorname vornamename vornamenachname nachnamevorname teilnehmer
    nomcomplet nomprenom nometprenom prenomnom prenometnom etudiant participante alumno estudiante
    nombrecompleto nombreyapellidos nombreapellidos apellidosynombre apellidosnombre nomecompleto nomeecognome
    nomecognome cognomeenome cognomenome nominativo studente nomeapelido aluno imieinazwisko nazwiskoiimie
    jmenoaprijmeni prijmeniajmeno adsoyad adivesoyadi numecomplet numesiprenume ονοματεπωνυμο фио имяфамилия
    фамилияимя фамилияимяотчество піб 氏名 姓名 이름 성명 الاسمالكامل`,
  name: 'name names naam nom nombre nome namn navn nimi jmeno nume ime имя імя ad adi 名前 名字 الاسم नाम nev',
  given: `firstname firstnames givenname givennames forename forenames first given preferredname preferredfirstname
    vorname vornamen rufname prenom prenoms nombres primernombre nomeproprio voornaam voornamen roepnaam fornamn
    fornavn etunimi etunimet imie imiona prenume keresztnev utonev krestnijmeno 名`,
  particle: 'tussenvoegsel tussenvoegsels voorvoegsel voorvoegsels infix nameprefix namenszusatz',
  family: `lastname lastnames surname surnames familyname last family nachname familienname zuname nomdefamille
    nomdusage apellido apellidos primerapellido cognome apelido apelidos sobrenome achternaam familienaam efternamn
    etternavn efternavn sukunimi nazwisko prijmeni soyad soyadi vezeteknev prezime фамилия прізвище επωνυμο 姓 성`,
};

const headings = new Map(
  Object.entries(words).flatMap(([heading, list]) =>
    list.split(/\s+/).map((word) => [plain(word), heading as Heading] as const),
  ),
);

/** Splits "StudentEmail" and "E-Mail (Uni)" into words. */
const phrase = (cell: string): string =>
  cell
    .replaceAll(/(\p{Ll})(?=\p{Lu})/gu, '$1 ')
    .replaceAll(/[^\p{L}]+/gu, ' ')
    .trim()
    .toLowerCase();

/** Ismail, Maillard and Demailly are people, so "mail" counts only as a separate word. */
const mail = /(^| )(e ?mails?|e ?mail ?(id|addr\p{L}*|adres\p{L}*)|mail ?(addr|adres)\p{L}*|adresse mail)( |$)/u;

/** Classifies a heading. Returns null for any other kind of column. */
export function headingOf(cell: string): Heading | null {
  if (cell.length > 60) return null;
  return headings.get(plain(cell)) ?? (mail.test(phrase(cell)) ? 'email' : null);
}

/**
 * Headings that also occur as values: Ad, Adi, Nev and Mr Last are people, and many columns say "student" in every row.
 */
const alsoValues = new Set(
  `ad adi nev ime imie nimi nome first last given family mail student learner participant teilnehmer etudiant participante
  alumno estudiante studente aluno`.split(/\s+/),
);

/** Words that may accompany "e-mail" in a heading. "No e-mail" is a note about a person. */
const besideMail =
  /(^| )(your|the|students?|learner|school|university|uni|college|institution(al)?|official|work|primary|personal|private|contact|required)(?= |$)/g;

/**
 * Whether a cell can only be a heading. It must be certain: a person mistaken for a heading is silently not invited.
 */
export function isHeading(cell: string): boolean {
  const known = headings.has(plain(cell));
  return known ? !alsoValues.has(plain(cell)) : mail.test(phrase(cell)) && isMail(phrase(cell));
}

const isMail = (words: string): boolean => words.replaceAll(besideMail, '').trim().replace(mail, '') === '';

/** Whether a row consists only of two or more column headings. Such a row holds no person, at any position. */
export function isAllHeadings(row: readonly string[]): boolean {
  const cells = row.flatMap((cell) => cell.split(/[;,|]/)).filter((cell) => cell.trim() !== '');
  const kinds = new Set(cells.map(headingOf));
  if (kinds.has(null) || kinds.size < 2) return false;
  // Matches "First; Last", but not Ad, who is a student.
  return cells.some(isHeading) || (kinds.has('given') && kinds.has('family'));
}
