import { globSync } from 'node:fs'
import { basename, join } from 'node:path'
import { ENGLISH_ANCHORS } from './guideAnchors.ts'

export const SOURCE_ROOT = join(import.meta.dirname, '../..')

export type GuidePage = {
  /** The Markdown file, from the repository's root. */
  file: string
  /** Where the app serves the page. The client's links are in client/ui/helpTopics.ts. */
  address: string
  /** Traditional Chinese is converted from the file's Simplified Chinese. */
  language: 'zh-Hans' | 'zh-Hant' | 'en'
  /** A second id, by heading. */
  anchors?: Record<string, string>
}

export const MANUALS = {
  'zh-Hans': { file: 'docs/use/guide.zh-CN.md', address: '/guide/', language: 'zh-Hans' },
  en: { file: 'docs/use/guide.en.md', address: '/guide/en/', language: 'en', anchors: ENGLISH_ANCHORS },
} satisfies Record<string, GuidePage>

const operatorPage = (name: string): GuidePage => ({
  file: `docs/operate/${name}`,
  address: `/guide/operate/${basename(name, '.md')}/`,
  language: name.endsWith('.zh-CN.md') ? 'zh-Hans' : 'en',
})

/** The docs that the app serves, because an office computer may have no internet. "Reach it from home" links to the operator's. */
export const guidePages = (): GuidePage[] => [
  ...Object.values(MANUALS),
  { file: 'docs/use/home.zh-CN.md', address: '/guide/home/', language: 'zh-Hans' },
  { file: 'docs/use/home.zh-CN.md', address: '/guide/zh-Hant/home/', language: 'zh-Hant' },
  { file: 'docs/use/home.en.md', address: '/guide/en/home/', language: 'en' },
  ...globSync('*.md', { cwd: join(SOURCE_ROOT, 'docs/operate') }).map(operatorPage),
]
