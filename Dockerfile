# Any image with Node 26 or newer, npm and a shell, such as a mirror's copy of this one.
ARG BASE_IMAGE=node:26-slim

FROM $BASE_IMAGE AS build
# A mirror of the npm registry, where the default one is slow.
ARG NPM_CONFIG_REGISTRY
WORKDIR /opt/gongni
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY . .
# The clone's files may be readable only by their owner.
RUN npm run build:package \
  && npm ci --ignore-scripts --no-audit --no-fund --prefer-offline --omit=dev \
  && chmod -R a+rX lib server/bin package.json LICENSE \
  && chmod a+x server/bin/gongni.js

FROM $BASE_IMAGE
COPY --from=build /opt/gongni/node_modules /opt/gongni/node_modules
COPY --from=build /opt/gongni/lib /opt/gongni/lib
COPY --from=build /opt/gongni/server/bin /opt/gongni/server/bin
COPY --from=build /opt/gongni/package.json /opt/gongni/LICENSE /opt/gongni/
# A new volume takes its owner and mode from /data.
RUN ln -s /opt/gongni/server/bin/gongni.js /usr/local/bin/gongni \
  && mkdir -m 700 /data \
  && chown 1000:1000 /data

USER 1000:1000
WORKDIR /data
ENV GONGNI_DATA=/data GONGNI_HOST=0.0.0.0 GONGNI_PORT=8440
# Fails the build, and not the first start, on a base image whose Node is too old.
RUN gongni serve --help
VOLUME /data
EXPOSE 8440
HEALTHCHECK --interval=30s --timeout=10s --start-period=60s \
  CMD ["node", "--eval", "fetch(`http://127.0.0.1:${process.env.GONGNI_PORT}/readyz`).then(({ ok }) => process.exit(ok ? 0 : 1))"]
# Neither a shell nor npm starts the server, because they would not pass on SIGTERM.
ENTRYPOINT []
CMD ["gongni", "serve"]
