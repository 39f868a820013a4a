import * as fc from 'fast-check'
import MarkdownIt from 'markdown-it'
import { describe, expect, test } from 'vitest'
import { writeJson } from '#shared/documents/export/json.ts'
import { writeMarkdown } from '#shared/documents/export/markdown.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { comparableContent } from '#shared/text/digest.ts'
import { FRONT } from '#shared/text/schema.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import {
  cell,
  docOfFile,
  docOfNodes,
  FORMATTED_PLAN,
  FORMATTED_TEXT,
  item,
  node,
  paragraph,
  row,
} from '../../fixtures/formattedPlan.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { plainText } from '../../harness/plainText.ts'

const render = (nodes: readonly NodeJson[]) => renderDocument(docOfNodes(nodes))

test('plain text keeps the words and the numbers', () => {
  expect(plainText(render(FORMATTED_PLAN))).toBe(`${FORMATTED_TEXT}\n`)
})

test('Markdown reports only the losses that occur', () => {
  expect(writeMarkdown(render(FORMATTED_PLAN)).losses).toEqual(['alignment', 'merged-cells'])
  const nested = node('table', {}, row(node('tableCell', {}, node('bulletList', {}, item('甲')))))
  expect(writeMarkdown(render([nested])).losses).toEqual(['nested-blocks'])
})

describe('Markdown', () => {
  const parser = new MarkdownIt({ html: true })
  const toHtml = (nodes: readonly NodeJson[]): string =>
    parser.render(writeMarkdown(render(nodes)).text).replaceAll('\n', '')

  test.each([
    '<h2>一、工作目标</h2>',
    '<strong>要求：</strong>按时报送<br><a href="https://example.org/a?b=1&amp;c=(2)">填表说明</a>',
    '<ol start="3"><li><p>自查</p><ul><li>核对名册</li></ul></li>',
    '<p><strong>三月份：</strong></p><p>1. 组织春游（负责人：王芳；经费：3000元）</p>',
    '<td>室内<br>半天</td></tr><tr><td></td><td>合唱</td><td></td>',
  ])('markdown-it reads %s', (html) => {
    expect(toHtml(FORMATTED_PLAN)).toContain(html)
  })

  test('text is never read as markup, and no delimiter is left as text', async () => {
    const unit = fc.constantFrom(...'\\`*_[]()<>|~&#!-+=.:1a 字，'.split(''), '<img>', '&lt;', '---', '😀')
    const run = fc.record({
      type: fc.constant('text'),
      text: fc.string({ unit, minLength: 1, maxLength: 5 }),
      marks: fc.subarray(
        (['bold', 'italic', 'underline', 'strike'] as const).map((type) => ({ type })),
        { maxLength: 2 },
      ),
    })
    await fc.assert(
      fc.property(fc.array(run, { minLength: 1, maxLength: 4 }), (runs) => {
        const expected = parser.utils.escapeHtml(runs.map(({ text }) => text).join('')).trim()
        for (const block of [
          paragraph(...runs),
          node('heading', { number: '' }, ...runs),
          node('table', {}, row(node('tableCell', {}, paragraph(...runs)))),
        ])
          expect(
            toHtml([block])
              .replace(/<\/?(?:p|h2|table|thead|tr|th|strong|em|u|s)>/gu, '')
              .trim(),
          ).toBe(expected)
      }),
      { seed: 9704, numRuns: 100 },
    )
  })

  test('importing it again leaves no escapes or tags in the text', () => {
    const markdown = writeMarkdown(render([...FORMATTED_PLAN, paragraph('3~5人 <br> 2*3*4')])).text
    const text = plainText(renderDocument(docOfFile(markdown)))
    expect(text).toMatch(/^要求：\s?按时报送$/mu)
    expect(text).toContain('\n填表说明（https://example.org/a?b=1&c=(2)）\n')
    expect(text).toContain('3~5人 <br> 2*3*4')
  })
})

describe('JSON', () => {
  const exported = writeJson(docOfNodes(FORMATTED_PLAN)).text

  test.each([
    [
      'a formatted plan',
      docOfNodes([...FORMATTED_PLAN, node('table', {}, row(cell('甲', { colwidth: [80], align: 'right' })))]),
    ],
    ['an imported plan', docOfFile(SCHOOL_YEAR)],
    ['an empty plan', docOfNodes([])],
  ])('%s imports again with the same stored content', (_name, doc) => {
    doc.getMap(FRONT).set('organisation', '青禾教育集团工会')
    expect(comparableContent(docOfFile(writeJson(doc).text))).toBe(comparableContent(doc))
  })

  test('accepts a file saved again with a BOM, indentation and CRLF', () => {
    const saved = `\uFEFF${JSON.stringify(JSON.parse(exported), null, 2).replaceAll('\n', '\r\n')}`
    expect(writeJson(docOfFile(saved)).text).toBe(exported)
  })

  test('an invalid stored attribute does not make the export unreadable', () => {
    const { text } = writeJson(docOfNodes([node('paragraph', { colour: 'red' }, '正文')]))
    expect(plainText(renderDocument(docOfFile(text)))).toBe('正文\n')
  })

  const compact = JSON.stringify(JSON.parse(exported))

  test.each([
    ['"version":1', '"version":2', 'newer-json'],
    [/"schema":\d+/u, '"schema":999', 'newer-json'],
    ['gongni-plan', 'other', 'invalid-json format'],
    [/"body".*/u, '', 'invalid-json'],
    [/^/u, '// copy\n', 'invalid-json'],
    ['"level":0', '"level":7', 'body[0].attrs.level'],
    ['"level":0', '"onclick":"x"', 'body[0].attrs'],
    ['"center"', '"middle"', 'body[1].attrs.textAlign'],
    ['"goal"', '"tableRow"', 'body[3]'],
    [/(?<="fixOwners":"[^,]*)owners/u, 'owner', 'body[3].attrs.fixOwners'],
    ['https://', 'javascript:', 'body[4].content[3]'],
    ['"months":"3"', '"months":"13"', 'body[7].attrs.months'],
    ['"colspan":2', '"colspan":1e9', 'attrs.colspan'],
  ])('refuses %s changed to %j', (from, to, error) => {
    expect(() => docOfFile(compact.replace(from, to))).toThrow(error)
  })

  test('refuses deep nesting without overflowing the stack', () => {
    const deep =
      '{"type":"bulletList","content":[{"type":"listItem","content":['.repeat(5000) + ']}]}'.repeat(5000)
    expect(() => docOfFile(compact.replace('"body":[', `"body":[${deep},`))).toThrow('invalid-json')
  })
})
