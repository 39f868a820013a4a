import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import MarkdownIt from 'markdown-it'
import type { Plugin } from 'vite'
import { type GuidePage, guidePages, MANUALS, SOURCE_ROOT } from './guidePages.ts'
import { toTraditional } from './traditional.ts'

const markdown = new MarkdownIt()
type Token = ReturnType<typeof markdown.parse>[number]

/** What a page can refer to. */
type Site = {
  pages: readonly GuidePage[]
  /** Says where the page finds a PNG image. */
  addImage: (name: string, png: Buffer) => string
}

const WORDS = {
  'zh-Hans': { contents: '目录', home: '回首页' },
  'zh-Hant': { contents: '目錄', home: '回首頁' },
  en: { contents: 'Contents', home: 'Home' },
}

const read = (path: string): Buffer => readFileSync(join(SOURCE_ROOT, path))
const textOf = ({ children }: Token): string => (children ?? []).map(({ content }) => content).join('')

/** A heading's id, as GitHub makes it. */
const anchorOf = (title: string): string =>
  title
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')

function placeImage(image: Token, folder: string, site: Site): void {
  const name = String(image.attrGet('src'))
  const png = read(posix.join(folder, name))
  image.attrSet('src', site.addImage(name, png))
  // The size from the PNG header keeps the text still while images load.
  image.attrSet('width', String(png.readUInt32BE(16)))
  image.attrSet('height', String(png.readUInt32BE(20)))
}

/** Points a link to a file at that file's page. If the site has none, it becomes text that names the file. */
function placeLink(open: Token, close: Token, folder: string, site: Site): void {
  const [, path, hash] = /^([^#:]+)(#.*)?$/u.exec(String(open.attrGet('href'))) ?? []
  if (path === undefined) return
  const file = posix.join(folder, decodeURI(path))
  const target = site.pages.find((page) => page.file === file)
  if (target !== undefined) return open.attrSet('href', target.address + (hash ?? ''))
  open.hidden = true
  close.type = 'text'
  close.content = ` (${file})`
}

function parse({ file, language }: GuidePage, site: Site): { tokens: Token[]; headings: Map<Token, string> } {
  const tokens = markdown.parse(read(file).toString(), {})
  // Ids come from the file's own words, which links use in either script.
  const headings = new Map(
    tokens
      .filter((_, index) => tokens[index - 1]?.type === 'heading_open')
      .map((heading) => [heading, anchorOf(textOf(heading))]),
  )
  const inline = tokens.flatMap(({ children }) => children ?? [])
  const folder = posix.dirname(file)
  let link: Token | undefined
  for (const token of inline) {
    // Code is left as it is, because it names files and commands.
    if (token.type === 'text' && language === 'zh-Hant') token.content = toTraditional(token.content)
    if (token.type === 'image') placeImage(token, folder, site)
    if (token.type === 'link_open') link = token
    if (token.type === 'link_close' && link !== undefined) placeLink(link, token, folder, site)
  }
  return { tokens, headings }
}

/** One Markdown file as a page, with a table of contents. */
export function renderPage(page: GuidePage, site: Site): string {
  const { contents, home } = WORDS[page.language]
  const { tokens, headings } = parse(page, site)
  const [title = ''] = [...headings.keys()].map(textOf)
  const ids = [...headings.values()]

  let links = ''
  const body = markdown.renderer
    .render(tokens, markdown.options, {})
    .replaceAll(/<(h\d)>(.+)<\/\1>/gu, (whole, tag: string, heading: string) => {
      const id = ids.shift()
      if (tag === 'h1') return whole
      if (tag === 'h2') links += `<a href="#${id}">${heading}</a>`
      const topic = page.anchors?.[heading]
      const more = topic === undefined ? '' : `<span id="${topic}"></span>`
      return `<${tag} id="${id}">${more}${heading}</${tag}>`
    })
    // What scrolls sideways must be reachable by keyboard.
    .replaceAll('<pre>', '<pre tabindex="0">')

  const top = anchorOf(contents)
  const toHome = site.pages.length > 0 ? `<a href="/">${home}</a>` : ''
  const toContents = links === '' ? '' : `<a class="guide-contents" href="#${top}">${contents}</a>`
  const nav = `<nav id="${top}" aria-label="${contents}">${links}</nav>`
  const css = ['tokens', 'guide'].map((name) => read(`client/ui/styles/${name}.css`).toString()).join('')
  return `<!doctype html>
<html lang="${page.language}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${markdown.utils.escapeHtml(title)}</title>
<style>${css}</style>
<main>${toHome}${body.replace('<h2', (heading) => nav + heading)}${toContents}</main>
</html>`
}

/** The user guide with its images inside, to be read without a server. */
export const standaloneGuide = (language: keyof typeof MANUALS = 'zh-Hans'): string =>
  renderPage(MANUALS[language], {
    pages: [],
    addImage: (_, png) => `data:image/png;base64,${png.toString('base64')}`,
  })

/** Builds the user guide and the pages on hosting under /guide/. */
export const guide = (): Plugin => ({
  name: 'gongni-guide',
  apply: 'build',
  generateBundle() {
    const emit = (address: string, source: string | Buffer): string => {
      this.emitFile({ type: 'asset', fileName: address.slice(1), source })
      return address
    }
    const site: Site = { pages: guidePages(), addImage: (name, png) => emit(`/guide/${name}`, png) }
    for (const page of site.pages) emit(`${page.address}index.html`, renderPage(page, site))
  },
})
