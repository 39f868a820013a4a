import { describe, expect, test } from 'vitest'
import { isMarkdown, markdownText } from '#shared/reading/inputs/markdown.ts'
import { readParts } from '#shared/writing/import/readParts.ts'
import { documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { testId } from '../../harness/ids.ts'

const SOURCE = `# 云杉小学工会2026年工作计划

## 一、工作目标

- **新建社团**3个，由[李老师](https://example.org)负责
- 提案答复率达到*百分之百*

---

## 二、月程安排

| 月份 | 工作内容 | 负责人 |
| --- | :---: | --- |
| 三月 | 庆祝“三八”节 | 女工委 |
| 4月下旬 | **运动会** | 体育组 |

### **说明**

> 经费另行申请。
`

describe('a Markdown plan', () => {
  const [part] = readParts(documentOf(SOURCE), testId, false).parts
  const plan = part?.plan

  test('has its title, headings and table', () => {
    expect(plan?.title).toBe('云杉小学工会2026年工作计划')
    expect(plan?.sections.map(({ heading, level, kind }) => `${level} ${kind} ${heading}`)).toEqual([
      '1 goals 一、工作目标',
      '1 schedule 二、月程安排',
      '2 other 说明',
    ])
    expect(
      plan?.monthly.map(({ months, part: when, task, owner }) => [months.join(), when, task, owner]),
    ).toEqual([
      ['3', null, '庆祝“三八”节', '女工委'],
      ['4', 'late', '运动会', '体育组'],
    ])
    expect(plan?.goals.map(({ value, unit }) => [value, unit])).toEqual([
      [3, '个'],
      [100, '%'],
    ])
  })

  test('[T13] keeps bold and italic, also in tables, but not in headings', () => {
    const marked = part?.blocks.flatMap(({ text, marks = [] }) =>
      marks.map(({ name, from, to }) => [name, text.slice(from, to)]),
    )
    expect(marked).toEqual([
      ['bold', '新建社团'],
      ['italic', '百分之百'],
      ['bold', '运动会'],
    ])
  })

  test('keeps the text and drops the Markdown syntax', () => {
    const words = part?.blocks.map(({ text }) => text).join('\n') ?? ''
    expect(words).toContain('新建社团3个，由李老师（https://example.org）负责')
    expect(words).toContain('经费另行申请。')
    expect(words).not.toMatch(/[#*|>]|---/u)
  })
})

test('Markdown headings numbered "1." stay headings', () => {
  const [part] = readParts(
    documentOf('# 工作计划\n## 1. 总体要求\n围绕中心。\n## 2. 三月春游\n走访。'),
    testId,
    false,
  ).parts
  expect(part?.plan.sections.map(({ heading, level }) => `${level} ${heading}`)).toEqual([
    '1 1. 总体要求',
    '1 2. 三月春游',
  ])
})

test('[T1] private-use characters are preserved, and nested emphasis gives both marks', () => {
  const { blocks } = readParts(
    documentOf('# 工作计划\n## 目标\n走访\uE000**职工**\uE001。\n***全员***参加**会**。'),
    testId,
    false,
  ).parts[0] ?? { blocks: [] }
  const lines = blocks.map(({ text, marks = [] }) => [
    text,
    ...marks.map(({ name, from, to }) => `${name} ${text.slice(from, to)}`),
  ])
  expect(lines.slice(2)).toEqual([
    ['走访\uE000职工\uE001。'],
    ['全员参加会。', 'bold 全员', 'italic 全员', 'bold 会'],
  ])
})

test.each([
  ['a plan', SCHOOL_YEAR],
  ['a number sign', '# 1 教室\n普通文字'],
  ['stars and bars', '三月 | 春游 | 王\n★ 家长开放日\n5*3'],
])('%s is not detected as Markdown', (_, text) => {
  expect(isMarkdown(text)).toBe(false)
  expect(documentOf(text).text).toBe(text)
})

test('[R7] a long whitespace-only line is scanned in linear time', () => {
  expect(isMarkdown(`\n${'\t'.repeat(200_000)}\n`)).toBe(false)
})

test.each([
  ['####', '一、组织建设'],
  ['##', '一、组织建设'],
])('the shallowest headings become level 1: %s', (hashes, heading) => {
  const text = `${hashes} ${heading}\n1. **完善制度**：定期开会\n${hashes} 二、关爱职工\n走访困难职工`
  expect([...markdownText(text).marked.values()]).toEqual([1, 1])
})

test('one heading above the others is the title, unless it has a number', () => {
  expect([...markdownText('### 工会工作计划\n#### 一、目标\n#### 二、措施').marked.values()]).toEqual([
    0, 1, 1,
  ])
  expect([...markdownText('### 一、目标\n#### （一）组织\n#### （二）服务').marked.values()]).toEqual([
    1, 2, 2,
  ])
})

test('a Markdown table alone is detected as Markdown', () =>
  expect(isMarkdown('Calendar\n| Month | Task |\n|---|---|\n| May | Fair |')).toBe(true))
