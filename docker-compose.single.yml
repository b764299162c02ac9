# A lab of five nodes in one container that keeps its disks in PostgreSQL, built from this repository:
#
#   docker compose -f docker-compose.single.yml up --build --wait
#   docker compose -f docker-compose.single.yml exec lab pbm raft status
#
# The nodes are processes of one controller, which ends, freezes and starts them and cuts their links; so they share its
# container. No port is published: the console, the control ports and the database are on networks of these containers
# only. Secrets are files that only you can read. An existing password is kept: the database takes it only once, and
# docker-compose.yml shares its volume.
#
#   mkdir -p .secrets && chmod 700 .secrets
#   [ -s .secrets/token ] || head -c 32 /dev/urandom | base64 | tr -dc 'A-Za-z0-9' > .secrets/token
#   [ -s .secrets/postgres ] || head -c 32 /dev/urandom | base64 | tr -dc 'A-Za-z0-9' > .secrets/postgres
#   echo "postgres:5432:lab:lab:$(cat .secrets/postgres)" > .secrets/pgpass && chmod 600 .secrets/*
services:
  lab:
    build:
      context: .
      dockerfile: src/ActorLab.Lab/Dockerfile
    init: true
    command:
      - up
      - --nodes=5
      - --data=/data
      - --token-file=/run/secrets/token
      - --store=postgres=Host=postgres;Database=lab;Username=lab;Passfile=/run/secrets/pgpass
    environment:
      ACTORLAB_TOKEN_FILE: /run/secrets/token
    secrets:
      - token
      - pgpass
    depends_on:
      postgres:
        condition: service_healthy
    healthcheck:
      test: [CMD-SHELL, "lab status --data /data --json | grep -q '\"state\":\"ready\"'"]
      interval: 5s
      timeout: 20s
      start_period: 3m
    networks:
      - database
    stop_signal: SIGTERM
    stop_grace_period: 40s
    volumes:
      - lab:/data

  postgres:
    image: postgres:15
    environment:
      POSTGRES_DB: lab
      POSTGRES_USER: lab
      POSTGRES_PASSWORD_FILE: /run/secrets/postgres
    secrets:
      - postgres
    healthcheck:
      # Over TCP: while the image sets up the database, a temporary server answers on the Unix socket only.
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, lab, -d, lab]
      interval: 2s
      timeout: 2s
      retries: 30
    networks:
      - database
    volumes:
      - postgres:/var/lib/postgresql/data

networks:
  database:
    internal: true

secrets:
  token:
    file: .secrets/token
  pgpass:
    file: .secrets/pgpass
  postgres:
    file: .secrets/postgres

volumes:
  lab:
  postgres:
