/**
 * `npm run bench -- table`: opening 任务表 and editing its cells, in a long plan beside a short one (`PARTS=cells`), and
 * pasting or moving many rows beside one cell's edit in the long plan (`PARTS=bulk`), for each of its `LAYOUTS`.
 */
import assert from 'node:assert/strict'
import type { BrowserContext, CDPSession, Locator, Page } from 'playwright-core'
import { z } from 'zod'
import type { PlanId } from '#shared/plan/ids.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { textOf } from '../../harness/operations.ts'
import { openRaw } from '../../harness/rawClient.ts'
import { boxOf } from '../../pages/controls.ts'
import { TaskRow, TaskTable } from '../../pages/taskTable.ts'
import { pause, sized } from '../quick.ts'
import { compare, printHeading, report, ROUNDS, type Stack, urlOf, withStack } from './compare.ts'
import { cpuMsOf, SETTLE_MS } from './measures.ts'
import { goalsAmong, hasCosts, itemsAmong, Layout, MONTHS, planOf, titleOf } from './tablePlans.ts'

const ROWS = sized([1_000, 100] as const, [40, 20] as const)
const BULK_ROWS = sized(200, 8)
const Part = z.enum(['cells', 'bulk'])
const PARTS = z.array(Part).default(Part.options).parse(process.env['PARTS']?.split(','))
const LAYOUTS = z.array(Layout).default(Layout.options).parse(process.env['LAYOUTS']?.split(','))
/** The benchmark fails above these multiples of the short plan, and for `bulk` of one cell's edit. */
const MAX_RATIO = { opening: 10, edit: 3, bulk: 10 }
const EDITS = sized(6, 3)
/** One in each column, so that compiling the code does not hide what grows with the plan. */
const WARM_UP_EDITS = sized(3, 0)
const KEY_MS = 120
const LAYOUT_MS = 1_000
/** A measurement runs on for this long, so that deferred work counts too. The last is the copy of the text last seen. */
const DEFERRED_MS = 3_500
const MAX_WAITS = 8

type Edit = { title: string; column: 'budget' | 'owners' | 'time'; words: string }

/** The edits are spread over the plan, and take the columns in turn. A cost has no owner or time. */
function editsOf(layout: Layout, rows: number): Edit[] {
  const count = WARM_UP_EDITS + EDITS
  return Array.from({ length: count }, (_, at): Edit => {
    const item = Math.floor((itemsAmong(rows) * at) / count) + at
    const title = titleOf(layout, item)
    if (at % 3 === 0 || hasCosts(layout)) return { title, column: 'budget', words: `${7_001 + at}` }
    if (at % 3 === 1) return { title, column: 'owners', words: '孙晓梅' }
    return { title, column: 'time', words: `${((item + 5) % MONTHS.length) + 1}月` }
  })
}

/** Finds the element now, so that the click itself runs no script of Playwright's in the page. */
async function aimAt(target: Locator): Promise<() => Promise<void>> {
  await target.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  // The rows that came into view take their real heights first.
  await pause(LAYOUT_MS)
  await target.hover()
  await pause(KEY_MS)
  const { mouse } = target.page()
  return async () => {
    await mouse.down()
    await mouse.up()
  }
}

async function typeInCell(page: Page, { root }: TaskTable, { words }: Edit): Promise<void> {
  await pause(KEY_MS, () => root.locator('.task-editor').isVisible())
  for (const key of words) await Promise.all([page.keyboard.type(key), pause(KEY_MS)])
  await page.keyboard.press('Enter')
}

type StoredRow = Record<'title' | Edit['column'], string>

/** The items and costs in a fresh reading of the server's text. */
async function storedRows({ chair }: Stack, plan: PlanId): Promise<StoredRow[]> {
  const client = await openRaw(chair, plan)
  const { front, blocks } = blocksOfDoc(client.doc)
  client.close()
  const { monthly, costs = [] } = readPlan(front, blocks)
  return [
    ...monthly.map(({ quote, amount, owners, months }) => ({
      title: quote,
      budget: `${amount?.value}`,
      owners: owners.join(),
      time: `${months.join()}月`,
    })),
    ...costs.map(({ title, amount }) => ({ title, budget: `${amount.value}`, owners: '', time: '' })),
  ]
}

/** Whether the server's text has each new value, in place of the old one. */
async function isWritten(stack: Stack, plan: PlanId, edits: readonly Edit[]): Promise<boolean> {
  const rows = await storedRows(stack, plan)
  return edits.every(
    ({ title, column, words }) => rows.find((row) => row.title.includes(title))?.[column] === words,
  )
}

type BulkCosts = { pasteMs: number; moveMs: number }
type Costs = { openingMs: number; editMs: number } & Partial<BulkCosts>

const PASTED_OWNER = '何小燕'
const isPasted = ({ title, owners, budget }: StoredRow): boolean =>
  (owners === PASTED_OWNER || title.startsWith('新购')) && Number(budget) > 9_000

/** Drags the ticked rows to the upper edge of the last row, and returns the drop. */
async function dragToEnd({ rows }: TaskTable, ticked: TaskRow): Promise<() => Promise<void>> {
  const { mouse } = rows.page()
  const grip = ticked.root.locator('.task-grip')
  await aimAt(ticked.root)
  await grip.hover()
  const { x: left, y: top } = await boxOf(grip)
  await mouse.down()
  // A hover may scroll before the drag has begun, and the browser would then take another row.
  await mouse.move(left + 40, top + 10, { steps: 2 })
  const last = rows.last()
  await last.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  // The rows that came into view are laid out over several frames, which shifts the last from under the pointer.
  for (let x = 100, top = NaN; top !== (await boxOf(last)).y; x += 2) {
    assert.ok(x < 140, 'the rows do not come to rest')
    top = (await boxOf(last)).y
    await last.hover({ position: { x, y: 4 } })
    await pause(LAYOUT_MS)
  }
  return () => mouse.up()
}

async function chooseDecember({ bar, popover }: TaskTable): Promise<() => Promise<void>> {
  await bar.root.getByRole('button').nth(1).click()
  return aimAt(popover.button('12月', { exact: true }))
}

/** Pastes two cells into each of the first rows, and then moves those: items to December, and costs to the end. */
async function measureBulk(
  stack: Stack,
  plan: PlanId,
  layout: Layout,
  table: TaskTable,
  cdp: CDPSession,
): Promise<BulkCosts> {
  const isCost = hasCosts(layout)
  const rowAt = (item: number): TaskRow => new TaskRow(table.rows.nth(goalsAmong(ROWS[0]) + item))
  const costOf = async (
    action: () => Promise<void>,
    isDone: (row: StoredRow, at: number, all: StoredRow[]) => boolean,
  ): Promise<number> => {
    const isStored = async (): Promise<boolean> =>
      (await storedRows(stack, plan)).filter(isDone).length === BULK_ROWS
    const cpuMs = await cpuMsOf(cdp, async () => {
      await action()
      await pause(DEFERRED_MS, isStored)
      // On a busy machine the work outlasts the pause, and all of it must count.
      for (let waits = 0; waits < MAX_WAITS && !(await isStored()); waits++) await pause(DEFERRED_MS)
    })
    assert.ok(await isStored(), 'the text lacks a row of a change in bulk')
    return cpuMs
  }
  const text = Array.from(
    { length: BULK_ROWS },
    (_, at) => `${isCost ? `新购${titleOf(layout, at)}` : PASTED_OWNER}\t${9_001 + at}`,
  ).join('\n')
  await rowAt(0).select(isCost ? 'title' : 'owners')
  await pause(KEY_MS)
  const pasteMs = await costOf(async () => {
    await table.paste({ text })
    // New titles are previewed first.
    if (isCost) await table.pastePreview.root.locator('.primary').click()
  }, isPasted)

  await rowAt(0).checkbox.click()
  await rowAt(BULK_ROWS - 1).checkbox.click({ modifiers: ['Shift'] })
  const moveMs = await costOf(
    await (isCost ? dragToEnd(table, rowAt(BULK_ROWS - 1)) : chooseDecember(table)),
    (row, at, { length }) => isPasted(row) && (isCost ? at >= length - 1 - BULK_ROWS : row.time === '12月'),
  )
  return { pasteMs, moveMs }
}

async function measure(stack: Stack, context: BrowserContext, layout: Layout, rows: number): Promise<Costs> {
  const plan = await stack.chair.createPlan(textOf(planOf(layout, rows)))
  const page = await context.newPage()
  const cdp = await context.newCDPSession(page)
  const table = new TaskTable(page)
  await page.goto(urlOf(stack, plan))
  await table.tab.waitFor()
  await pause(SETTLE_MS)

  const clickTab = await aimAt(table.tab)
  const openingMs = await cpuMsOf(cdp, async () => {
    await clickTab()
    await table.root.waitFor()
    await pause(DEFERRED_MS)
  })
  // A long group draws its rows only on request.
  const more = table.button('显示更多', { exact: true })
  while ((await more.count()) > 0) await more.first().click()
  assert.equal(await table.rows.count(), rows, 'rows are missing')

  const edits = editsOf(layout, rows)
  let totalMs = 0
  for (const [at, edit] of edits.entries()) {
    const clickCell = await aimAt(table.row(edit.title).cell(edit.column))
    const cpuMs = await cpuMsOf(cdp, async () => {
      await clickCell()
      await typeInCell(page, table, edit)
      await pause(DEFERRED_MS, () => table.editor.root.isHidden())
    })
    if (at >= WARM_UP_EDITS) totalMs += cpuMs
  }
  await pause(0, () => isWritten(stack, plan, edits))
  assert.ok(await isWritten(stack, plan, edits), 'the text lacks an edit')
  const hasBulk = rows === ROWS[0] && PARTS.includes('bulk')
  const bulk = hasBulk && (await measureBulk(stack, plan, layout, table, cdp))
  return { openingMs, editMs: totalMs / EDITS, ...bulk }
}

async function benchLayout(stack: Stack, layout: Layout): Promise<void> {
  const hasCells = PARTS.includes('cells') && layout === 'months'
  if (!hasCells && !PARTS.includes('bulk')) return
  const pair = await compare(stack, ROWS, async (context, rows): Promise<Costs> =>
    hasCells || rows === ROWS[0] ? measure(stack, context, layout, rows) : { openingMs: 0, editMs: 0 },
  )
  if (hasCells) {
    printHeading(`medians of ${ROUNDS}`, `${ROWS[0]} rows`, `${ROWS[1]} rows`)
    report('CPU to open the table', pair, ({ openingMs }) => openingMs, ' ms', MAX_RATIO.opening)
    report("CPU per cell's edit", pair, ({ editMs }) => editMs, ' ms', MAX_RATIO.edit)
  }
  if (!PARTS.includes('bulk')) return
  const [long] = pair
  const reportBulk = (label: string, key: keyof BulkCosts): void =>
    report(
      label,
      [long.map((one) => one[key] ?? NaN), long.map(({ editMs }) => editMs)],
      (ms) => ms,
      ' ms',
      MAX_RATIO.bulk,
    )
  printHeading(`${layout}, ${ROWS[0]} rows, medians of ${ROUNDS}`, `${BULK_ROWS} rows`, 'one cell')
  reportBulk('CPU to paste two columns', 'pasteMs')
  reportBulk('CPU to move', 'moveMs')
}

export const table = (): Promise<void> =>
  withStack(async (stack) => {
    for (const layout of LAYOUTS) await benchLayout(stack, layout)
  })
