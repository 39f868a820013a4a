import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import MarkdownIt from 'markdown-it'
import type { Plugin } from 'vite'
import { CHINESE_ANCHORS, ENGLISH_ANCHORS } from './guideAnchors.ts'

const ROOT = join(import.meta.dirname, '../..')
const read = (path: string): Buffer => readFileSync(join(ROOT, path))

const GUIDES = {
  'zh-Hans': { file: 'guide.zh-CN.md', title: '共拟使用指南', contents: '目录', anchors: CHINESE_ANCHORS },
  en: { file: 'guide.en.md', title: 'Gongni user guide', contents: 'Contents', anchors: ENGLISH_ANCHORS },
}
type Language = keyof typeof GUIDES

/** A heading's id, as GitHub makes it. */
const anchorOf = (title: string): string => title.toLowerCase().replaceAll(/[，’]/gu, '').replaceAll(' ', '-')

function page(lang: string, title: string, main: string): string {
  const css = ['tokens', 'guide'].map((name) => read(`client/ui/styles/${name}.css`).toString()).join('')
  return `<!doctype html>
<html lang="${lang}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
<style>${css}</style>
<main>${main}</main>
</html>`
}

/** The user guide as one page. `addressOf` says where the page finds each PNG image. */
function guidePage(language: Language, addressOf: (name: string, png: Buffer) => string, lead = ''): string {
  const { file, title, contents, anchors } = GUIDES[language]
  const markdown = new MarkdownIt()
  const tokens = markdown.parse(read(`docs/use/${file}`).toString(), {})

  for (const token of tokens.flatMap(({ children }) => children ?? [])) {
    if (token.type !== 'image') continue
    const name = String(token.attrGet('src'))
    const png = read(`docs/use/${name}`)
    token.attrSet('src', addressOf(name, png))
    // The size from the PNG header keeps the text still while images load.
    token.attrSet('width', String(png.readUInt32BE(16)))
    token.attrSet('height', String(png.readUInt32BE(20)))
  }

  let links = ''
  const top = anchorOf(contents)
  const body = markdown.renderer
    .render(tokens, markdown.options, {})
    .replaceAll(/<(h[23])>(.+)<\/\1>/gu, (_, tag: string, heading: string) => {
      if (tag === 'h2') links += `<a href="#${anchorOf(heading)}">${heading}</a>`
      const more = (anchors[heading] ?? []).map((id) => `<span id="${id}"></span>`).join('')
      return `<${tag} id="${anchorOf(heading)}">${more}${heading}</${tag}>`
    })
    .replace('<h2', (heading) => `<nav id="${top}" aria-label="${contents}">${links}</nav>${heading}`)
  return page(language, title, `${lead}${body}<a class="guide-contents" href="#${top}">${contents}</a>`)
}

/** The guide with its images inside, to be read without a server. */
export const standaloneGuide = (language: Language = 'zh-Hans'): string =>
  guidePage(language, (_, png) => `data:image/png;base64,${png.toString('base64')}`)

/** Builds the user guide to /guide/, and in English to /guide/en/. */
export const guide = (): Plugin => ({
  name: 'gongni-guide',
  apply: 'build',
  generateBundle() {
    const emit = (name: string, source: string | Buffer): string => {
      this.emitFile({ type: 'asset', fileName: `guide/${name}`, source })
      return `/guide/${name}`
    }
    emit('index.html', guidePage('zh-Hans', emit, '<a href="/">回首页</a>'))
    emit('en/index.html', guidePage('en', emit, '<a href="/">Home</a>'))
  },
})
