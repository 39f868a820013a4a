import { expect, test } from 'vitest'
import { adoptionNote } from '#shared/documents/export/adoption.ts'

test.each([
  ['Meeting of Oakfield PTA', 'at the meeting of Oakfield PTA'],
  ['Members’ meeting of Oakfield PTA', 'at the members’ meeting of Oakfield PTA'],
  ['Annual General Meeting', 'at the Annual General Meeting'],
  ['The 2026 AGM', 'at the 2026 AGM'],
  ['Oakfield PTA', 'by Oakfield PTA'],
])('the adoption note names “%s” in a sentence', (meeting, words) => {
  expect(adoptionNote({ meeting, date: '2026-12-28' }, 'en')).toBe(`(Adopted on 28 December 2026 ${words})`)
})
