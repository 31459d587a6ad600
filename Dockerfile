# One image for the site and for workers. docs/operate/operating.md explains it; compose.yaml runs it.
FROM node:24-bookworm-slim AS sources
WORKDIR /opt/quorum-dojo

# The libraries get a layer of their own, which stays cached until the lockfile changes. The image gets all
# of them, because a command in the container cannot add any.
COPY package.json package-lock.json ./
COPY ops/bootstrap.cjs ops/
COPY ops/build/progress.cjs ops/build/
COPY ops/install/*.cjs ops/install/
RUN node ops/bootstrap.cjs && npm cache clean --force

COPY . .

# Builds Go's toolchain, and proves it. Go itself stays behind in this stage.
FROM sources AS go-toolchain
COPY --from=golang:1.26.6-bookworm /usr/local/go /usr/local/go
RUN ADDED_LANGUAGES=go node ops/bootstrap.cjs ops/commands/operator.ts add-language go

FROM sources
COPY --from=go-toolchain /opt/quorum-dojo/grader/sandbox/go/generated grader/sandbox/go/generated
RUN npm run build && rm -rf .next/cache .data-compiled && install -d -o node -g node -m 700 /data

ENV HOST=0.0.0.0 DATA_DIR=/data ADDED_LANGUAGES=go
VOLUME /data
EXPOSE 3000
# The programs belong to root, so the site cannot change them.
USER node
HEALTHCHECK --start-period=60s CMD ["node", "-e", "fetch(`http://127.0.0.1:${process.env.PORT || 3000}/api/health`).then((answer) => process.exit(answer.ok ? 0 : 1))"]
# Without arguments: the site, a worker and the built-in PostgreSQL. Or one of: web, worker.
ENTRYPOINT ["node", "ops/bootstrap.cjs", "ops/start.ts"]
