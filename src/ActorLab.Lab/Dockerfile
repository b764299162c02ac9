# The lab and its console in one image; built from the repository's root: see docker-compose.yml.
FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
WORKDIR /src
COPY . .
RUN dotnet publish src/ActorLab.Lab -c Release -o /app && dotnet publish src/ActorLab.Pbm -c Release -o /app

FROM mcr.microsoft.com/dotnet/aspnet:11.0
COPY --from=build /app /app
ENV PATH="/app:${PATH}"
ENTRYPOINT ["lab"]
