import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import MarkdownIt from 'markdown-it'
import type { Plugin } from 'vite'
import { englishPages } from './englishGuide.ts'
import { englishLabels } from './traditional.ts'

const ROOT = join(import.meta.dirname, '../..')
const read = (path: string): Buffer => readFileSync(join(ROOT, path))

/** Headings of earlier releases, by the one that replaced them, so that links to them keep working. */
const FORMER_HEADINGS: Record<string, string[]> = {
  第一次使用: ['开始使用'],
  换设备: ['换一台设备', '登录丢了'],
  写正文: ['编写正文', '排版、查找和替换', '插入图片'],
  目标和月度工作: ['核对标签和逐条确认'],
  历史版本: ['找回历史版本'],
  意见和建议: ['评论'],
  请人在Word里改: ['请人在 Word 或 WPS 里改'],
  开会表决: ['开会后登记结果', '投票'],
  公示和材料: ['公示和校验'],
  填报进展: ['填报执行情况'],
  年历: ['年历和订阅日历'],
  下一年度计划: ['下一年度计划和模板'],
  上级工会: ['报送上级', '上级视图'],
  换电脑: ['导出全部数据、更换服务器'],
  其他: ['搜索、副本和回收站', '同时在几个委员会', '快捷键'],
}

/** A heading's id, as GitHub makes it. */
const anchorOf = (title: string): string => title.toLowerCase().replaceAll('，', '')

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

/** What the English screens call each Chinese label. */
const screenLabels = (): Map<string, string> =>
  new Map(
    globSync('client/**/*.ts', { cwd: ROOT })
      .toSorted()
      .map((file) => [read(file).toString(), file] as const)
      .flatMap(([code, file]) => (code.includes('messages({') ? englishLabels(code, file) : [])),
  )

/** The English pages as one. */
export const englishGuide = (): string =>
  page(
    'en',
    'Gongni user guide',
    englishPages((path) => read(`docs/${path}`).toString(), screenLabels()),
  )

/** The user guide as one page. `addressOf` says where the page finds each PNG image. */
function guidePage(addressOf: (name: string, png: Buffer) => string, lead = ''): string {
  const markdown = new MarkdownIt()
  const tokens = markdown.parse(read('docs/use/guide.zh-CN.md').toString(), {})

  for (const token of tokens.flatMap(({ children }) => children ?? [])) {
    if (token.type !== 'image') continue
    const name = String(token.attrGet('src'))
    const png = read(`docs/use/${name}`)
    token.attrSet('src', addressOf(name, png))
    // The size from the PNG header keeps the text still while images load.
    token.attrSet('width', String(png.readUInt32BE(16)))
    token.attrSet('height', String(png.readUInt32BE(20)))
  }

  let contents = ''
  const body = markdown.renderer
    .render(tokens, markdown.options, {})
    .replaceAll(/<(h[23])>(.+)<\/\1>/gu, (_, tag: string, title: string) => {
      if (tag === 'h2') contents += `<a href="#${anchorOf(title)}">${title}</a>`
      const former = (FORMER_HEADINGS[title] ?? []).map((id) => `<span id="${id}"></span>`).join('')
      return `<${tag} id="${anchorOf(title)}">${former}${title}</${tag}>`
    })
    .replace('<h2', (heading) => `<nav id="目录" aria-label="目录">${contents}</nav>${heading}`)
  return page('zh-Hans', '共拟使用指南', `${lead}${body}<a class="guide-contents" href="#目录">目录</a>`)
}

/** The guide with its images inside, to be read without a server. */
export const standaloneGuide = (): string =>
  guidePage((_, png) => `data:image/png;base64,${png.toString('base64')}`)

/** Builds the user guide to /guide/, and the English pages to /guide/en/. */
export const guide = (): Plugin => ({
  name: 'gongni-guide',
  apply: 'build',
  generateBundle() {
    const emit = (name: string, source: string | Buffer): string => {
      this.emitFile({ type: 'asset', fileName: `guide/${name}`, source })
      return `/guide/${name}`
    }
    emit('index.html', guidePage(emit, '<a href="/">回首页</a>'))
    emit('en/index.html', englishGuide())
  },
})
