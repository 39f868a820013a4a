import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import MarkdownIt from 'markdown-it'
import { expect, test } from 'vitest'
import { planOf } from '../harness/reading.ts'
import { fileOf, FOLDER, LANGUAGES, NAMES } from '../pictures/names.ts'

const ROOT = join(import.meta.dirname, '../..')
const read = (file: string) => readFileSync(join(ROOT, file), 'utf8')
const exists = (path: string) => existsSync(join(ROOT, path))
const sources = globSync('{client,server,shared,test}/**/*.{ts,tsx}', { cwd: ROOT })

/** A heading's anchor, as GitHub makes it. */
const slug = (heading: string) =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')

function parse(file: string) {
  const blocks = new MarkdownIt().parse(read(file), {})
  const inline = blocks.flatMap(({ children }) => children ?? [])
  return {
    file,
    anchors: blocks
      .filter((_, at) => blocks[at - 1]?.type === 'heading_open')
      .map(({ content }) => slug(content)),
    links: [
      ...inline.flatMap((token) => token.attrGet('href') ?? token.attrGet('src') ?? []).map(String),
      ...(read(file).match(/(?<=<img src=")[^"]+/gu) ?? []),
    ],
    code: inline.filter(({ type }) => type === 'code_inline').map(({ content }) => content),
  }
}

const pages = globSync(['*.md', 'docs/**/*.md'], { cwd: ROOT }).map(parse)

function resolves(from: string, link: string): boolean {
  const [path, anchor] = decodeURI(link).split('#')
  const target = path ? join(dirname(from), path) : from
  if (anchor === undefined) return exists(target)
  return pages.some(({ file, anchors }) => file === target && anchors.includes(anchor))
}

/** `a/{b,c}` gives `a/b` and `a/c`. */
function expandBraces(path: string): string[] {
  const [group, names] = /\{([\w,]+)\}/u.exec(path) ?? []
  return group && names ? names.split(',').flatMap((name) => expandBraces(path.replace(group, name))) : [path]
}

/** A full path must exist. A shortened one, such as `goals/targets.ts`, must end a source file's path. */
function isMissing(code: string): boolean {
  if (/^(client|server|shared|test|docs)\/\S*$/u.test(code)) return !exists(code)
  return /^[\w./-]+\.tsx?$/u.test(code) && !exists(code) && !sources.some((file) => file.endsWith(`/${code}`))
}

test('every relative link and anchor in the docs resolves', () => {
  const broken = pages.flatMap(({ file, links }) =>
    links.filter((link) => !/^\w+:/u.test(link) && !resolves(file, link)).map((link) => `${file}: ${link}`),
  )
  expect(broken).toEqual([])
})

test('the docs show and keep exactly the pictures that `npm run pictures` takes', () => {
  const taken = new Set(
    LANGUAGES.flatMap((language) => NAMES.map((name) => join(FOLDER, fileOf(name, language)))),
  )
  const shown = pages.flatMap(({ file, links }) =>
    links
      .filter((link) => /\.(png|jpe?g|gif|webp|svg)$/u.test(link))
      .map((link) => join(dirname(file), link)),
  )
  expect(new Set(globSync(`${FOLDER}/*`, { cwd: ROOT }))).toEqual(taken)
  expect(new Set(shown)).toEqual(taken)
})

test('every source path in the docs exists', () => {
  const missing = pages.flatMap(({ file, code }) =>
    code
      .flatMap(expandBraces)
      .filter(isMissing)
      .map((path) => `${file}: ${path}`),
  )
  expect(missing).toEqual([])
})

test('every page that the source names exists', () => {
  const missing = sources.flatMap((file) =>
    (read(file).match(/\bdocs\/[\w./-]+\.md\b/gu) ?? [])
      .filter((page) => !exists(page))
      .map((page) => `${file}: ${page}`),
  )
  expect(missing).toEqual([])
})

test.each(['README.md', 'README.zh-CN.md'])('the sentence in %s gives the goal that it shows', (file) => {
  const [, sentence = '', json = ''] = /^> ([^\n]+).*?```json\n(.*?)```/msu.exec(read(file)) ?? []
  const goal: unknown = JSON.parse(json)
  expect(goal).toHaveProperty('value', 30)
  expect(planOf(sentence)).toMatchObject({ goals: [goal], monthly: [] })
})
