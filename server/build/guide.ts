import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import MarkdownIt from 'markdown-it'
import type { Plugin } from 'vite'

const read = (path: string): Buffer => readFileSync(join(import.meta.dirname, '../..', path))

/** The user guide's page and PNG images, by file name. */
function guideFiles(): Map<string, string | Buffer> {
  const files = new Map<string, string | Buffer>()
  const markdown = new MarkdownIt()
  const tokens = markdown.parse(read('docs/use/guide.zh-CN.md').toString(), {})

  for (const token of tokens.flatMap(({ children }) => children ?? [])) {
    if (token.type !== 'image') continue
    const name = String(token.attrGet('src'))
    const png = read(`docs/use/${name}`)
    files.set(name, png)
    token.attrSet('src', `/guide/${name}`)
    // The size from the PNG header keeps the text still while images load.
    token.attrSet('width', String(png.readUInt32BE(16)))
    token.attrSet('height', String(png.readUInt32BE(20)))
  }

  let contents = ''
  for (const [index, token] of tokens.entries()) {
    if (token.type !== 'heading_open' || token.tag !== 'h2') continue
    const title = tokens[index + 1]?.content ?? ''
    token.attrSet('id', title)
    contents += markdown.renderInline(`[${title}](<#${title}>)`)
  }

  const body = markdown.renderer
    .render(tokens, markdown.options, {})
    .replace('<h2', (heading) => `<nav aria-label="目录">${contents}</nav>${heading}`)
  const css = ['tokens', 'guide'].map((name) => read(`client/ui/styles/${name}.css`).toString()).join('')
  return files.set(
    'index.html',
    `<!doctype html>
<html lang="zh-Hans">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>共拟使用指南</title>
<style>${css}</style>
<main><a href="/">回首页</a>${body}</main>
</html>`,
  )
}

/** Builds the user guide to /guide/. */
export const guide = (): Plugin => ({
  name: 'gongni-guide',
  apply: 'build',
  generateBundle() {
    for (const [name, source] of guideFiles())
      this.emitFile({ type: 'asset', fileName: `guide/${name}`, source })
  },
})
