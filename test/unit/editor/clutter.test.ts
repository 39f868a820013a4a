import { expect, test } from 'vitest'
import { clutterOf } from '../../../client/editor/paste/clutter.ts'
import { readPastedText } from '../../../client/editor/paste/readPastedText.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { testId } from '../../harness/ids.ts'

/** Indexes of the lines offered for removal. */
function offered(text: string): number[] {
  const { blocks } = readSource(text, testId)
  const found = new Set(clutterOf(text, blocks))
  return blocks.flatMap((block, at) => (found.has(block) ? [at] : []))
}

test('[T1] a plan line is not clutter just because a related-articles list repeats it', () => {
  const plan = '某某工会2026年工作计划\n下载本文\n职工运动会方案\n一、目标\n新建职工小家5个'
  const page = '相关文章\n职工运动会方案\n工会年度计划范文'
  expect(offered(`${plan}\n${page}`)).toEqual([1, 5, 6, 7])
})

test('a web page’s copy of the title is clutter, and the plan’s own is not', () => {
  const title = '某某工会2026年工作计划'
  const { blocks, clutter = [] } = readPastedText(
    `${title}\n作者：工会 来源：本站 浏览：12次\n${title}\n一、目标\n新建职工小家5个。`,
  )
  const kept = blocks.filter((block) => block.text === title && !clutter.includes(block))
  expect(kept).toMatchObject([{ kind: 'heading', level: 0 }])
})
