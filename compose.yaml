# A site, workers and PostgreSQL. Put POSTGRES_PASSWORD, AUTH_SECRET and any other settings in .env; see
# docs/operate/operating.md.
name: quorum-dojo

x-dojo: &dojo
  build: .
  init: true
  restart: unless-stopped
  # A worker finishes or hands back its jobs within eight seconds.
  stop_grace_period: 20s
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  depends_on:
    database:
      condition: service_healthy

x-settings: &settings
  DATABASE_URL: postgresql://dojo@database:5432/dojo
  # Outside the URL, so that it may hold any character.
  PGPASSWORD: ${POSTGRES_PASSWORD:?set it in .env}
  LOG_LEVEL: ${LOG_LEVEL:-}
  ADDED_LANGUAGES: ${ADDED_LANGUAGES:-go}
  DATA_DIR: /data
  BACKUP_DIR: /data/backups

services:
  site:
    <<: *dojo
    command: [web]
    # Only the site gets this file. The mail and grade workers run here too, so the judging workers need no way out.
    env_file: .env
    # These override the file, because the port, the volume and the database below depend on them.
    environment:
      <<: *settings
      AUTH_SECRET: ${AUTH_SECRET:?set it in .env}
      HOST: 0.0.0.0
      PORT: 3000
      # Earlier releases took these from the shell too. A new setting needs no line here.
      PUBLIC_URL: ${PUBLIC_URL:-}
      TRUST_PROXY: ${TRUST_PROXY:-}
      SIGN_UP: ${SIGN_UP:-}
      SIGN_ON_ISSUER: ${SIGN_ON_ISSUER:-}
      SIGN_ON_CLIENT_ID: ${SIGN_ON_CLIENT_ID:-}
      SIGN_ON_CLIENT_SECRET: ${SIGN_ON_CLIENT_SECRET:-}
      SIGN_ON_NAME: ${SIGN_ON_NAME:-}
      SIGN_ON_DOMAINS: ${SIGN_ON_DOMAINS:-}
      SIGN_ON_HOURS: ${SIGN_ON_HOURS:-}
      SIGN_ON_ONLY: ${SIGN_ON_ONLY:-}
      METRICS_TOKEN: ${METRICS_TOKEN:-}
      DAILY_BACKUPS: ${DAILY_BACKUPS:-}
      SMTP_URL: ${SMTP_URL:-}
    # Only a proxy on this machine can reach it.
    ports: ['127.0.0.1:3000:3000']
    networks: [outside, inside]
    volumes: ['data:/data']

  worker:
    <<: *dojo
    command: [worker]
    environment:
      <<: *settings
      JUDGE_CHILDREN: ${JUDGE_CHILDREN:-}
    # Docker allows no namespaces inside a container. As root with just these rights, the worker can at least run the judge's
    # children as another user, and end them.
    user: root
    cap_add: [SETUID, SETGID, SETPCAP, KILL]
    healthcheck:
      disable: true
    networks: [inside]
    # After the site, which has the volume for the backup that precedes a migration.
    depends_on:
      site:
        condition: service_healthy

  database:
    image: postgres:18
    # Enough for a site and eight workers, on 16 cores.
    command: [postgres, -c, max_connections=300]
    restart: unless-stopped
    environment:
      POSTGRES_USER: dojo
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set it in .env}
    healthcheck:
      test: [CMD, pg_isready, --host=127.0.0.1, --username=dojo]
      interval: 5s
      retries: 24
    networks: [inside]
    volumes: ['postgres:/var/lib/postgresql']

networks:
  outside:
  # No way out to the internet.
  inside:
    internal: true

volumes:
  data:
  postgres:
