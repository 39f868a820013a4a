# Gongni on https, behind Caddy. Write GONGNI_DOMAIN=plan.example.org in .env, and run `docker compose up -d`.
# `docker compose logs gongni` then has the chair's link.

# The volumes are named after this. The default is the folder's name, which an upgrade may change.
name: gongni

# By default Docker keeps a container's log until the disk is full.
x-logging: &logging
  driver: json-file
  options:
    max-size: 10m
    max-file: '5'

services:
  gongni:
    build:
      context: .
      args:
        - BASE_IMAGE
        - NPM_CONFIG_REGISTRY
    restart: unless-stopped
    logging: *logging
    # Process 1 ignores a signal that it has no handler for, as Gongni has none while it starts or in its other commands.
    init: true
    volumes:
      - data:/data
      # GONGNI_BACKUP_DIR names a folder of the host, since an upgrade deletes the container's own. Without it, this is unused.
      - ${GONGNI_BACKUP_DIR:-data}:/second-copy
    environment:
      GONGNI_URL: https://${GONGNI_DOMAIN:?请在 .env 里写明域名 / write the domain in .env, as GONGNI_DOMAIN=plan.example.org}
      # Docker gives Caddy an address in one of these ranges; a fixed subnet could clash with the host's networks.
      # Do not publish Gongni's port: whoever reached it from these ranges could claim any client's address.
      GONGNI_TRUSTED_PROXIES: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
      GONGNI_BACKUP_DIR: ${GONGNI_BACKUP_DIR:+/second-copy}
      # These come from .env or the shell, if they are set there.
      GONGNI_ICP:
      GONGNI_LANG:
      GONGNI_LOG_LEVEL:
      GONGNI_METRICS:
      GONGNI_BACKUP_KEEP:
      GONGNI_DRIVES:
      GONGNI_PROXY:
      GONGNI_ROBOT_HOSTS:
      GONGNI_ROBOT_DELAY:
      GONGNI_SOCKETS_PER_SESSION:
      GONGNI_SOCKETS_PER_TOKEN:
      GONGNI_SOCKETS_PER_PLAN:
      GONGNI_NEW_CLIENT_IDS:
      GONGNI_NEW_CLIENT_IDS_PER_TOKEN:
      GONGNI_MIB_PER_DAY:
      GONGNI_MIB_PER_DAY_PER_TOKEN:
      GONGNI_RECORD_MIB_PER_WRITER:
      GONGNI_RECORD_MIB_PER_PERSON:
      GONGNI_RECORD_MIB_PER_GROUP:
      DATABASE_URL:
      REDIS_URL:
      TZ:

  caddy:
    image: ${CADDY_IMAGE:-caddy:2}
    restart: unless-stopped
    logging: *logging
    depends_on:
      - gongni
    ports:
      - '80:80'
      - '443:443'
      - '443:443/udp'
    volumes:
      - ./server/plugins/hosting/Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    environment:
      GONGNI_DOMAIN:
      GONGNI_UPSTREAM: gongni:8440
      # Docker hands its proxy setting to each container, and Caddy would send every request and cookie to that proxy.
      NO_PROXY: gongni
      no_proxy: gongni

volumes:
  data:
  certificates:
