import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { fromHomeAddress, HELP_TOPICS } from '../../client/ui/helpTopics.ts'
import { renderPage, standaloneGuide } from '../../server/build/guide.ts'
import { guidePages } from '../../server/build/guidePages.ts'

const all = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, one = '']) => one)

const sources = globSync(join(import.meta.dirname, '../../client/**/*.{ts,tsx}')).map((file) =>
  readFileSync(file, 'utf8'),
)

const chinese = {
  language: 'Chinese',
  page: standaloneGuide('zh-Hans'),
  messages: /'zh-Hans': (\{.*?)\b(?:zh-Hant'|en): /gsu,
  label: '提交表决',
  topics: Object.values(HELP_TOPICS),
}
const english = {
  language: 'English',
  page: standaloneGuide('en'),
  messages: /\ben: (\{.*?)^\}\)/gmsu,
  label: 'Put to vote',
  topics: Object.keys(HELP_TOPICS),
}

describe.each([chinese, english])('the $language manual', ({ page, messages, label, topics }) => {
  test('sets in bold only whole messages of the client, or their part before a count', () => {
    const texts = sources.flatMap((source) => all(source, messages))
    const labels = new Set([
      ...texts.flatMap((text) => all(text, /'([^'\n]*)'/gu)),
      ...texts.flatMap((text) => all(text, /`([^`$\n]*) · \$/gu)),
    ])
    const names = all(page, /<strong>(.*?)<\/strong>/gu)
    expect(names).toContain(label)
    expect(names.filter((name) => !labels.has(name))).toEqual([])
    expect(page.slice(page.indexOf('<main>'))).not.toContain('**')
  })

  test('has one anchor for every link from a screen or from itself', () => {
    const ids = all(page, / id="(.*?)"/gu)
    const links = [...topics, ...all(page, / href="#?(.*?)"/gu).map(decodeURI)]
    expect(links.filter((link) => ids.filter((id) => id === link).length !== 1)).toEqual([])
  })
})

/** Each heading's level, with the help topics that open it. */
const outlineOf = ({ page, topics }: typeof english): string[] =>
  all(page, /<(h[23] .*)<\/h[23]>/gu).map((heading) => {
    const ids = all(heading, / id="(.*?)"/gu)
    const opening = Object.keys(HELP_TOPICS).filter((_, index) => ids.includes(topics[index] ?? ''))
    return [heading.slice(0, 2), ...opening].join(' ')
  })

test('both manuals have the same outline, and each help topic opens the same section of it', () => {
  expect(outlineOf(chinese)).toContain('h3 table')
  expect(outlineOf(english)).toEqual(outlineOf(chinese))
})

test('the English manual has no Chinese in it', () => {
  expect(english.page.slice(english.page.indexOf('<main>')).match(/\p{sc=Han}+/gu)).toBeNull()
})

describe('the pages that the app serves', () => {
  const pages = guidePages()
  const site = new Map(pages.map((page) => [page.address, renderPage(page, { pages, addImage: String })]))

  test.each([
    ['zh-Hans', '在家也能用', '电脑'],
    ['zh-Hant', '在家也能用', '電腦'],
    ['en', 'Reach it from home', 'computer'],
  ] as const)('include "Reach it from home" in %s, where the client links to it', (language, title, word) => {
    const page = site.get(fromHomeAddress(language))
    expect(page).toContain(`<html lang="${language}">`)
    expect(page).toContain(`<title>${title}</title>`)
    expect(page).toContain(word)
  })

  test('link only to each other’s headings, to the app or to the web', () => {
    const links = [...site].flatMap(([address, page]) =>
      all(page, / href="(.*?)"/gu).map((link) => decodeURI(link.startsWith('#') ? address + link : link)),
    )
    const broken = links.filter((link) => {
      const [address = '', id] = link.split('#')
      const page = site.get(address)
      if (page === undefined) return !/^(\/$|https?:)/u.test(link)
      return id !== undefined && !page.includes(` id="${id}"`)
    })
    expect(links).toContainEqual(expect.stringMatching(/^\/guide\/operate\/backup\//u))
    expect(broken).toEqual([])
  })

  test('name the file in place of a link to a page that is not served', () => {
    expect(site.get('/guide/operate/hosting/')).toMatch(/\w \(docs\/develop\/\w+\.md\)/u)
  })
})
