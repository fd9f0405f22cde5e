name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
concurrency: release
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 11.0.x
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - name: Check that the tag names this version
        run: test "$GITHUB_REF_NAME" = "v$(dotnet msbuild src/doors/Apparat.Cli -getProperty:Version)"
      - name: Get the schema of server.json
        run: curl -fsSL https://static.modelcontextprotocol.io/schemas/2025-12-11/server.schema.json -o "$RUNNER_TEMP/server.schema.json"
      - id: pages
        uses: actions/configure-pages@v6
      - run: SERVER_SCHEMA="$RUNNER_TEMP/server.schema.json" .ci/release out/release
        env:
          SITE_PATH: ${{ steps.pages.outputs.base_path }}
      - name: Take the notes from the changelog
        run: |
          awk '/^## /{section++; next} section == 1' CHANGELOG.md |
            sed "s#](docs/#]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/docs/#g" >out/release/notes.md
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: |
            out/release/*.zip
            out/release/*.mcpb
            out/release/SHA256SUMS
            out/release/notes.md
      - uses: actions/upload-pages-artifact@v5
        with:
          path: out/release/site
  downloads:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" ./*.zip ./*.mcpb SHA256SUMS --verify-tag --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
  site:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
