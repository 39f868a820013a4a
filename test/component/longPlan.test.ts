/** A very long plan is laid out in chunks of 64 blocks, each a slot in the editor's shadow root. */
import type { Editor } from '@tiptap/core'
import type { Plugin } from '@tiptap/pm/state'
import type { Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { BODY } from '#shared/text/schema.ts'
import { paragraphOf } from '../harness/rawClient.ts'
import { boxOf, isReachable } from '../pages/controls.ts'
import { mount, type MountedPlan, NARROW } from './harness/mount.ts'

const BLOCKS = 1_600
const CHUNK = 64
const line = (n: number): string => `第${n}行：开展职工活动`
const LONG = Array.from({ length: BLOCKS }, (_, n) => line(n)).join('\n')

/** Three-row paragraphs, much taller than the estimate for blocks that are not laid out, with some headings. */
const tallLines = (count: number): string =>
  Array.from({ length: count }, (_, n) =>
    n % 300 === 0
      ? `${'一二三四五六'[n / 300] ?? ''}、第${n}部分`
      : `${line(n)}${'，组织读书班和运动会，走访慰问困难职工'.repeat(4)}。`,
  ).join('\n')

/** The blocks that are not assigned to the slot for their position. */
const misplaced = ({ editor }: MountedPlan): Promise<string[]> =>
  editor.root.evaluate((root) => {
    const slots = [...(root.shadowRoot?.querySelectorAll('slot') ?? [])]
    const assigned = slots.flatMap((slot) => slot.assignedNodes())
    return [...root.childNodes].flatMap((node, i) => (assigned[i] === node ? [] : [node.textContent ?? '']))
  })

const blockCount = ({ editor }: MountedPlan): Promise<number> =>
  editor.root.evaluate((root) => root.childElementCount)
const scrollToCentre = (block: Locator): Promise<void> =>
  block.evaluate((element) => element.scrollIntoView({ block: 'center' }))

async function clickLineEnd(plan: MountedPlan, text: string): Promise<void> {
  await plan.editor.block(text).click({ position: { x: 60, y: 14 } })
  await plan.press('End')
}

test('[T14] the cursor, selections, blocks and caret labels cross chunk boundaries', async () => {
  const plan = await mount(LONG, { role: 'member' })
  const colleague = await plan.openAs('chair')
  const { editor } = plan
  await expect
    .poll(() => editor.root.evaluate((root) => root.shadowRoot?.childElementCount))
    .toBe(BLOCKS / CHUNK)
  await expect.poll(() => misplaced(plan)).toEqual([])

  // A colleague's name above the first line of a chunk is not clipped.
  await scrollToCentre(editor.block(line(CHUNK)))
  await clickLineEnd(colleague, line(CHUNK))
  const isLabelVisible = () =>
    editor
      .caretLabels()
      .first()
      .evaluate((label) => {
        if (label.parentElement !== null) label.parentElement.style.pointerEvents = 'auto'
        const { left, top } = label.getBoundingClientRect()
        return document.elementFromPoint(left + 3, top + 3) === label
      })
  await expect.poll(isLabelVisible).toBe(true)
  await clickLineEnd(colleague, line(CHUNK + 5))
  await expect.poll(() => editor.block(line(CHUNK + 5)).textContent()).toContain('王敏')

  await clickLineEnd(plan, line(CHUNK - 1))
  await plan.pressTimes('Shift+ArrowDown', 2)
  await expect
    .poll(() => editor.selectedText())
    .toMatch(new RegExp(`${line(CHUNK)}\\s+${line(CHUNK + 1)}$`, 'u'))
  await plan.press('ArrowLeft')

  await plan.type('', '两段之间的一行')
  await expect.poll(() => misplaced(plan)).toEqual([])
  await colleague.editor.block('两段之间的一行').waitFor({ state: 'attached' })
  await plan.press('Alt+ArrowDown')
  await expect.poll(() => misplaced(plan)).toEqual([])
  await expect.poll(() => misplaced(colleague)).toEqual([])

  const from = await boxOf(editor.block(line(CHUNK - 2)))
  const to = await boxOf(editor.block(line(CHUNK + 2)))
  const { mouse } = plan.page
  await mouse.move(from.x + 5, from.y + 14)
  await mouse.down()
  await mouse.move(to.x + 5, to.y + 14, { steps: 6 })
  await mouse.up()
  await expect.poll(() => editor.selectedText()).toContain(line(CHUNK - 1))
  await expect.poll(() => editor.selectedText()).not.toContain(line(CHUNK + 2))
  await plan.type('替')
  await colleague.editor.block(line(CHUNK + 1)).waitFor({ state: 'detached' })
  await expect.poll(() => colleague.editor.block(line(CHUNK + 2)).count()).toBe(1)
  for (const one of [plan, colleague]) await expect.poll(() => misplaced(one)).toEqual([])
})

test('[T14] keys reach both ends, and deleting everything can be undone', async () => {
  const plan = await mount(LONG, { role: 'member' })
  const last = plan.editor.block(`${line(BLOCKS - 1)}末`)
  await clickLineEnd(plan, line(3))
  await plan.press('ControlOrMeta+End')
  await plan.type('末')
  await expect.poll(() => boxOf(last)).toSatisfy(({ y, bottom }) => y >= 0 && bottom <= 900)
  await plan.press('ControlOrMeta+Shift+Home')
  await expect.poll(async () => (await plan.editor.selectedText()).startsWith(line(0))).toBe(true)
  await plan.press('Delete')
  await expect.poll(() => blockCount(plan)).toBe(1)
  await expect.poll(() => misplaced(plan)).toEqual([])
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => blockCount(plan)).toBe(BLOCKS)
  await expect.poll(() => misplaced(plan)).toEqual([])
})

test('[T3][T14] a new plugin keeps the document, the outline centres a distant section, and print lays out all', async () => {
  const { page, editor, outline } = await mount(tallLines(BLOCKS), { role: 'member' })
  const isKept = await editor.root.evaluate(({ editor }: HTMLElement & { editor: Editor }) => {
    const { doc, plugins } = editor.state
    const EmptyPlugin = plugins[0]?.constructor as typeof Plugin
    editor.registerPlugin(new EmptyPlugin({}))
    return editor.state.plugins.length > plugins.length && editor.state.doc === doc
  })
  expect(isKept).toBe(true)

  await page.emulateMedia({ reducedMotion: 'no-preference' })
  for (const section of ['第1500部分', '第600部分']) {
    await outline.button(section).click()
    await expect
      .poll(() => boxOf(editor.block(section)))
      .toSatisfy(({ y, bottom }) => y > 225 && bottom < 675)
  }

  const lazyChunks = () =>
    editor.root.evaluate(
      (root) =>
        [...(root.shadowRoot?.children ?? [])].filter(
          (slot) => getComputedStyle(slot).contentVisibility === 'auto',
        ).length,
    )
  expect(await lazyChunks()).toBe(BLOCKS / CHUNK)
  await page.emulateMedia({ media: 'print' })
  expect(await lazyChunks()).toBe(0)
})

test('[soak][T14] far lines are decorated for printing, and only for that', async () => {
  const tasks = Array.from({ length: 400 }, (_, at) => `${at + 1}、走访第${at + 1}分会`)
  const plan = await mount(['云岭小学工会2027年工作计划', '一、每月安排', '三月份：', ...tasks].join('\n'))
  const { page, editor } = plan
  const chipped = editor.find('[data-chips]')
  await expect.poll(() => chipped.count()).toSatisfy((count) => count > 50 && count < 300)
  const printed = await editor.root.evaluateHandle((root) => {
    const seen = { count: 0 }
    addEventListener('beforeprint', () => (seen.count = root.querySelectorAll('[data-chips]').length))
    return seen
  })
  await page.pdf()
  expect(await printed.jsonValue()).toEqual({ count: tasks.length })
  await expect.poll(() => chipped.count()).toBeLessThan(300)
})

test('[soak][T14] the scroll position is kept when a colleague’s edit switches the plan to chunks', async () => {
  const plan = await mount(tallLines(1_499), { role: 'member' })
  const { editor } = plan
  const top = async (): Promise<number> => (await boxOf(editor.block(line(700)))).y
  const colleague = await plan.backend.connect(plan.id, 'chair')
  await scrollToCentre(editor.block(line(700)))
  await expect.poll(top).toBeLessThan(600)
  const before = await top()
  colleague.doc.getXmlFragment(BODY).insert(2, [paragraphOf('多一行')])
  await editor.block('多一行').waitFor({ state: 'attached' })
  await expect.poll(() => misplaced(plan)).toEqual([])
  await expect.poll(() => editor.root.evaluate((root) => root.shadowRoot !== null)).toBe(true)
  for (let frames = 0; frames < 6; frames++)
    await plan.page.evaluate(() => new Promise((resolve) => requestAnimationFrame(resolve)))
  await expect.poll(async () => Math.abs((await top()) - before)).toBeLessThan(2)
})

test('[soak][T14] a click between two blocks puts the cursor next to it', async () => {
  const months = Array.from(
    { length: BLOCKS / 2 },
    (_, n) => `${(n % 12) + 1}月份：\n1、${line(n)}\n2、慰问职工${n}次`,
  )
  const plan = await mount(`一、工作安排\n${months.join('\n')}`, { role: 'member' })
  const heading = await boxOf(plan.editor.monthHeadings().nth(3))
  await clickLineEnd(plan, line(1))
  await plan.page.mouse.click(heading.x + 100, heading.y - 5)
  await plan.type('始')
  await expect.poll(() => plan.editor.block('慰问职工2次始').count()).toBe(1)
})

test('[soak][T14] Ctrl+End scrolls to the end where single blocks are laid out lazily', async () => {
  const plan = await mount(tallLines(900), { role: 'member' })
  const last = plan.editor.block(line(899))
  await clickLineEnd(plan, line(1))
  await plan.press('ControlOrMeta+End')
  await plan.type('末')
  await expect.poll(() => last.innerText()).toContain('末')
  await expect.poll(async () => (await boxOf(last)).bottom).toBeLessThanOrEqual(901)
})

const VISITS = Array.from({ length: BLOCKS }, (_, index) => `走访职工No${index}号。`)
const SEARCHED = `工会2027年工作计划\n${VISITS.join('\n')}`

test('[soak] a reader finds text that is out of view, and cannot replace it', async () => {
  const plan = await mount(SEARCHED, { ...NARROW, role: 'delegate' })
  const { findBar } = plan
  await plan.press('ControlOrMeta+f')
  await findBar.query.fill('no1400号')
  await expect.poll(() => isReachable(findBar.currentMatch)).toBe(true)
  await expect.poll(() => plan.button(/替换|全角/u).count()).toBe(0)
  await findBar.button('区分大小写').click()
  await expect.poll(() => findBar.position()).toBe('无结果')
})

test('[soak] replacing all matches is one undo step', async () => {
  const plan = await mount(SEARCHED)
  const { editor, findBar } = plan
  await plan.press('ControlOrMeta+h')
  await findBar.query.fill('职工')
  await plan.press('Shift+Enter')
  await expect.poll(() => findBar.position()).toBe('1600/1600')
  await findBar.button('全部替换').click()
  await expect
    .poll(async () => (await editor.lines()).slice(1))
    .toEqual(VISITS.map((visit) => visit.replace('职工', '')))
  await plan.press('Escape', 'ControlOrMeta+z')
  await expect.poll(async () => (await editor.lines()).slice(1)).toEqual(VISITS)
})

test('opening a plan draws its blocks once', async () => {
  const plan = await mount([0, 1, 2].map(line).join('\n'))
  const path = `/plan/${plan.id}`
  await plan.remount('/')
  const watch = await plan.page.evaluateHandle(() => {
    const removed: unknown[] = []
    const observer = new MutationObserver((changes) => {
      for (const { target, removedNodes } of changes)
        if (target instanceof Element && target.matches('.tiptap'))
          removed.push(...Array.from(removedNodes, ({ textContent }) => textContent))
    })
    observer.observe(document, { childList: true, subtree: true })
    return { removed, observer }
  })
  await plan.remount(path)
  await plan.ready()
  const removed = await watch.evaluate((seen) => {
    seen.observer.disconnect()
    return seen.removed
  })
  expect(await blockCount(plan)).toBe(3)
  expect(removed).toEqual([])
})
