/** A program's suggestions, as the receiver of a Word file reads them. */
import { expect, test } from 'vitest'
import { createPlan, programOf, rowWith } from '../../harness/program.ts'
import { TestApp } from '../../harness/testApp.ts'
import { zipEntry } from '../../harness/exporting.ts'

const TEXT = `## Schedule
March:
1. Spring walk (Owner: Tom; Budget: £80)
May:
1. Health checks (Owner: Anne)`

test('the margin names each changed field, and the month of a new item', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const id = await createPlan(chair, TEXT)
  const program = await programOf(chair, id, 'member')
  const { seq, plan } = await program.read()
  const operations = [
    { type: 'set', entry: rowWith(plan, 'Spring'), changes: { owners: 'Dev' } },
    { type: 'set', entry: rowWith(plan, 'Health'), changes: { budget: '£25' } },
    { type: 'add', kind: 'monthlyItem', months: [12], changes: { what: 'Carol singing' } },
  ]
  await program.operate(seq, operations, { suggest: true })
  const { headers } = program
  const file = await app.hono.request(`/api/plans/${id}/export/docx?internalComments=true`, { headers }, {})
  const margin = zipEntry(Buffer.from(await file.bytes()), 'word/comments.xml')
  expect([...margin.matchAll(/<w:t\b[^>]*>([^<]+)/gu)].map(([, line]) => line)).toEqual([
    'Change the owner from Tom to Dev',
    'Set the budget to £25',
    'Add “Carol singing”',
    'Set the month to December',
  ])
})
