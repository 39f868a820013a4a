import { expect, test } from 'vitest'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { entryWith, linesIn, planOf, rowsIn, tableOf, written } from '../../../harness/operations.ts'

const schedule = (row: string): ReadText => planOf(tableOf('When|Task|Owner', `May|${row}`, 'June|Walk|Anne'))
const owners = (text: ReadText): string[] =>
  rowsIn(text)
    .map(({ cells }) => cells.owners)
    .slice(0, -1)

test.each([
  ['Book sale (Bristol)|Tom', ['Tom']],
  ['Book sale [Castle Cary].|Tom and Jo', ['Tom, Jo']],
  ['Book sale (Bristol, £20)|Treasurer', ['Treasurer']],
  ['Book sale (Tom)|Tom, Jo', ['Tom, Jo']],
  ['Recruit at least 20 members (Derby)|Tom', ['Tom', 'Tom']],
  ['1. Book sale (Bristol)¶2. Quiz (Derby)|Tom', ['Tom', 'Tom']],
  ['1. Book sale (Jo)¶2. Quiz (Derby)¶3. Fair (Tom)|Tom Reed, Jo', ['Jo', 'Tom Reed, Jo', 'Tom']],
])('the owner cell comes before a name in brackets: %s', (row, expected) =>
  expect(owners(schedule(row))).toEqual(expected),
)

test.each([
  ['Quiz (Sam)|', 'Sam'],
  ['Quiz (Sam)|—', 'Sam'],
  ['Quiz (Bristol) (Owner: Sam)|Tom', 'Sam'],
  ['Quiz, led by Sam|Tom', 'Sam'],
])('a task keeps an owner whom its words state, or if the cell names nobody: %s', (row, owner) =>
  expect(owners(schedule(row))).toEqual([owner]),
)

test.each([
  'Month | Task | Owner\nMay | Book sale (Bristol) | Tom\nJune | Walk | Anne',
  'Month\tTask\tOwner\nMay\tBook sale (Bristol)\tTom\nJune\tWalk\tAnne',
])('so it is for rows in plain text: %j', (body) => expect(owners(planOf(body))).toEqual(['Tom']))

test('so it is for a column of goals', () => {
  const table = tableOf('When|Task|Goal|Owner', 'May|Stall|Recruit 20 members (Leeds)|Tom', 'June|Walk||Anne')
  expect(owners(planOf(table))).toEqual(['Tom', 'Tom'])
})

test.each([
  ['Contact', 'Talk (Jane Austen)|Ruth Ellison', ''],
  ['PIC', 'Fair (Derby)|R. Singh and Jo', ''],
  ['Reps', 'Quiz (Jo)|Jo, Tom', 'Jo'],
  ['Venue', 'Quiz (Jo)|Derby', 'Jo'],
  ['Needs', 'Quiz (Jo)|Pens and paper', 'Jo'],
])('brackets name no owner if a column of unknown use may name another: %s, %s', (header, row, owner) =>
  expect(owners(planOf(tableOf(`When|Task|${header}`, `May|${row}`, 'June|Walk|')))).toEqual([owner]),
)

test.each([
  ['Jo', 'Jo'],
  ['Bristol', 'Bristol'],
  ['', ''],
])('setting such a row’s owner to %j keeps the word in brackets', (name, expected) => {
  const text = schedule('Book sale (Bristol)|Tom')
  const after = written(text, { type: 'set', entry: entryWith(text, 'sale'), changes: { owners: name } })
  expect(owners(after)).toEqual([expected])
  expect(linesIn(after)[1]).toContain('Book sale (Bristol)')
  expect(linesIn(after)[1]).not.toContain('Tom')
})
