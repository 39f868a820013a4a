import { expect, test } from 'vitest'
import { REPAIRS } from '../../../../shared/reading/repairs/repairs.ts'
import { type Line, splitLines } from '../../../../shared/reading/lines.ts'

const textOf = (lines: readonly Line[]): string => lines.map(({ lead, text }) => lead + text).join('')

test.each(REPAIRS)(
  '$name is the first repair to change its example, and keeps the text',
  ({ name, apply, example }) => {
    const { lines } = splitLines(example)
    const first = REPAIRS.find(
      (repair) => JSON.stringify(repair.apply(lines, new Map())) !== JSON.stringify(lines),
    )
    expect(first?.name).toBe(name)
    expect(textOf(apply(lines, new Map()))).toBe(textOf(lines))
  },
)
