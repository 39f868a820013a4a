/** A person typing with an input method, at a desk or on Android, and a colleague who has the same plan open. */
import { expect } from 'vitest'
import * as Y from 'yjs'
import { BODY } from '#shared/text/schema.ts'
import { cell, docOfNodes, item, node, paragraph, row } from '../../fixtures/formattedPlan.ts'
import type { Client } from '../../harness/rawClient.ts'
import { Keyboard, type KeyboardKind } from '../../pages/keyboard.ts'
import { backend, mount, type MountedPlan, PHONE } from './mount.ts'

/** A text for every kind of block. Some get chips, marked words or a month heading. */
export const BLOCKS = {
  title: '青禾小学工会2027年工作计划',
  paragraph: '加强队伍建设。',
  heading: '工作目标',
  goal: '新建职工小家3个。',
  numbered: '1、按时报送材料。',
  firstItem: '举办讲座，经费3000元。',
  lastItem: '走访困难职工。',
  nextMonth: '组织健步走。',
  list: '核对名册',
  cell: '文体活动',
  signature: '青禾小学工会委员会',
}

const everyBlock = (): Y.Doc =>
  docOfNodes([
    node('heading', { level: 0 }, BLOCKS.title),
    paragraph(BLOCKS.paragraph),
    node('heading', { level: 1 }, BLOCKS.heading),
    node('goal', {}, BLOCKS.goal),
    node('heading', { level: 1 }, '每月安排'),
    node('monthlyItem', { months: '3' }, BLOCKS.firstItem),
    node('monthlyItem', { months: '3' }, BLOCKS.lastItem),
    node('monthlyItem', { months: '4' }, BLOCKS.nextMonth),
    node('heading', { level: 1 }, '保障措施'),
    paragraph(BLOCKS.numbered),
    node('bulletList', {}, item(BLOCKS.list), item('公开账目')),
    node('table', {}, row(cell('项目'), cell('预算')), row(cell(BLOCKS.cell), cell('8000'))),
    node('paragraph', { textAlign: 'right' }, BLOCKS.signature),
    node('paragraph', { textAlign: 'right' }, '2027年1月8日'),
  ])

export class Typist {
  readonly plan: MountedPlan
  readonly keys: Keyboard
  private colleague: Client | undefined

  private constructor(plan: MountedPlan, keyboard: KeyboardKind) {
    this.plan = plan
    this.keys = new Keyboard(plan, keyboard)
  }

  static async at(keyboard: KeyboardKind): Promise<Typist> {
    return new Typist(
      await mount(everyBlock(), { keyboard, ...(keyboard === 'android' ? PHONE : {}) }),
      keyboard,
    )
  }

  /** Opens a new copy of the plan in the same page. */
  async startOver(): Promise<void> {
    this.colleague?.close()
    this.colleague = undefined
    await this.plan.page.clock.setSystemTime(Date.now())
    await this.plan.remount(`/plan/${await backend().createPlan(everyBlock())}`)
    await this.plan.ready()
  }

  /** The text as the colleague has it, once it equals the page's Yjs document. */
  async synced(): Promise<Y.XmlFragment> {
    this.colleague ??= await backend().connect(this.plan.id)
    const body = this.colleague.doc.getXmlFragment(BODY)
    await expect
      .poll(async () => (await this.plan.editor.xml()) === body.toJSON(), { interval: 10 })
      .toBe(true)
    return body
  }

  /** The colleague types at one end of the first text that has `near`, if there is one. */
  async colleagueTypes(near: string, side: 'start' | 'end', words: string): Promise<void> {
    const body = await this.synced()
    const [text] = body.createTreeWalker((type) => type instanceof Y.XmlText && type.toJSON().includes(near))
    if (text instanceof Y.XmlText) text.insert(side === 'start' ? 0 : text.length, words)
    await this.synced()
  }
}
