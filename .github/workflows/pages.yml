name: Publish to GitHub Pages

on:
  workflow_dispatch:
    inputs:
      posts:
        description: A folder of Markdown posts to publish beside the book (optional)
        type: string

permissions:
  contents: read
  pages: write
  id-token: write

concurrency:
  group: pages

jobs:
  publish:
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.x
          check-latest: true
      - id: pages
        uses: actions/configure-pages@v6
      - run: bash .ci/pages _site "$SITE" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" "$POSTS"
        env:
          SITE: ${{ steps.pages.outputs.base_url }}
          POSTS: ${{ inputs.posts }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: _site
      - id: deployment
        uses: actions/deploy-pages@v5
