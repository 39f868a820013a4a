/** Random edits, moves and merges of answered lines, checked against what their authors said. */
import { expect } from 'vitest'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { lineRowOf } from '#shared/reading/reader/lines.ts'
import { printDecision } from '#shared/plan/decisions/decisions.ts'
import { decidedRole } from '#shared/plan/decisions/parts.ts'
import { rowOffers } from '#shared/reading/table/rowOffers.ts'
import { undoManagerOf } from '../../client/editor/yjs/binding.ts'
import {
  answerLine,
  answerSum,
  apart,
  kindsOf,
  operate,
  retype,
  roleOf,
  rowsWith,
  sumWith,
  textOf,
} from '../harness/answers.ts'
import { scenario } from '../harness/cases.ts'
import { toggleList } from '../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../harness/merge/headlessEditor.ts'
import { Random } from '../simulation/world/random.ts'

const LANGUAGES = [
  {
    head: ['2027年工会工作计划', '一、指导思想', '服务职工。', '二、其他'],
    names:
      '横幅 胶带 纸杯 球拍 跳绳 花盆 书架 窗帘 话筒 音箱 茶叶 毛巾 雨伞 台灯 挂钟 水壶 饭盒 棋盘 画板 地垫 风扇 插座 笔筒 相框 门牌 药箱 梯子 扫帚 白板 奖杯 哨子 秒表'.split(
        ' ',
      ),
    sum: (name: string, figure: number) => `${name}：${figure}元。`,
    dated: (name: string) => `9月组织${name}展。`,
    note: (name: string) => `把${name}收拾好。`,
  },
  {
    head: ['Club plan 2027', '1. Principles', 'We decide together.', '2. Other matters'],
    names:
      'Banner Twine Cups Rackets Skipping Pots Shelves Curtains Speakers Towels Umbrellas Lamps Clocks Kettles Boxes Chess Easels Mats Fans Sockets Pens Frames Signs Ladders Brooms Whistles Timers Kites Drums Tents Stools Maps'.split(
        ' ',
      ),
    sum: (name: string, figure: number) => `${name}: £${figure}. `,
    dated: (name: string) => `Hold the ${name} show in September. `,
    note: (name: string) => `Tidy away the ${name}. `,
  },
]

type Subject = {
  form: 'sum' | 'dated' | 'note'
  name: string
  figure: number
  answer?: 'cost' | 'leftOut' | 'goal' | 'monthlyItem' | 'plain'
  /** It has shared a line, so it may be asked about again. */
  hasShared?: boolean
}

const EDITS = 12

/** A typed paragraph only offers its row (R21). */
const isOffered = (text: ReturnType<typeof textOf>, name: string): boolean =>
  text.blocks.some((block) => rowOffers(text, block).some(({ quote }) => quote.includes(name)))

class Script {
  readonly log: string[] = []
  private readonly random: Random
  private readonly words: (typeof LANGUAGES)[number]
  private readonly names: string[]
  private figure = 100
  private subjects: Subject[]
  private page: HeadlessEditor

  constructor(seed: number) {
    this.random = new Random(seed)
    this.words = this.random.pick(LANGUAGES)
    this.names = [...this.words.names]
    this.subjects = (['sum', 'sum', 'sum', 'dated', 'dated', 'note', 'note'] as const).map((form) =>
      this.create(form),
    )
    const lines = this.subjects.map((one) => ({ line: this.wordsOf(one), at: this.random.below(100) }))
    this.page = new HeadlessEditor(
      [...this.words.head, ...lines.sort((a, b) => a.at - b.at).map(({ line }) => line)].join('\n'),
    )
    for (const one of this.subjects) if (this.random.below(3) > 0) this.answer(this.page, one)
  }

  private newName = (): string => this.names.splice(this.random.below(this.names.length), 1).join()
  // No two figures add up to a third, which the reader would take for their total.
  private newFigure = (): number => (this.figure += 2 * (1 + this.random.below(3))) + 301
  private create = (form: Subject['form']): Subject => ({
    form,
    name: this.newName(),
    figure: this.newFigure(),
  })
  private wordsOf = ({ form, name, figure }: Subject): string => this.words[form](name, figure).trim()

  private mates(page: HeadlessEditor, one: Subject): Subject[] {
    const { text = '' } = textOf(page).blocks.find((block) => block.text.includes(one.name)) ?? {}
    return this.subjects.filter(({ name }) => text.includes(name))
  }

  private answer(page: HeadlessEditor, one: Subject): void {
    if (one.form === 'sum') {
      one.answer = this.random.pick(['cost', 'leftOut'] as const)
      answerSum(page, one.figure, one.answer)
    } else {
      one.answer = this.random.pick(
        one.form === 'dated' ? (['plain', 'plain', 'goal'] as const) : (['goal', 'monthlyItem'] as const),
      )
      answerLine(page, this.wordsOf(one), one.answer, this.mates(page, one).length > 1)
    }
    this.log.push(`answer ${one.name} ${one.answer}`)
  }

  private reword(page: HeadlessEditor, one: Subject): void {
    const [old, way] = [{ ...one }, this.random.below(this.mates(page, one).length > 1 ? 2 : 3)]
    if (way !== 1 || one.form !== 'sum') one.name = this.newName()
    if (way !== 0) one.figure = this.newFigure()
    if (way === 2) retype(page, this.wordsOf(old), this.wordsOf(one))
    else if (one.name === old.name) retype(page, String(old.figure), String(one.figure))
    else retype(page, old.name, one.name)
    this.log.push(`reword ${this.wordsOf(old)} → ${this.wordsOf(one)} (${way})`)
  }

  private newLine(page: HeadlessEditor, beside: Subject): void {
    page.selectAfter('', beside.name)
    page.editor.commands.selectTextblockEnd()
    page.press('Enter')
  }

  private move(page: HeadlessEditor, one: Subject): void {
    const other = this.random.pick(this.subjects.filter((each) => each !== one))
    this.log.push(`cut ${one.name}, paste below ${other.name}`)
    page.selectAfter('', this.wordsOf(one))
    const cut = page.cut()
    this.newLine(page, other)
    page.paste(this.random.below(2) === 0 ? cut : this.wordsOf(one))
  }

  /** Edits that change no subject's words. */
  private rearrange(page: HeadlessEditor, one: Subject): void {
    const way = this.random.pick(['move', 'move', 'down', 'list', 'enter', 'join'] as const)
    if (way === 'move') return this.move(page, one)
    this.log.push(`${way} ${one.name}`)
    page.selectAfter('', this.wordsOf(one))
    page.editor.commands.setTextSelection(page.editor.state.selection.from)
    const { $from } = page.editor.state.selection
    if (way === 'down')
      page.press($from.index(0) === page.lines().length - 1 ? 'Alt+ArrowUp' : 'Alt+ArrowDown')
    else if (way === 'list') page.editor.commands.command(toggleList('bulletList'))
    else if (way === 'enter') page.press('Enter')
    else if ($from.index(0) > this.words.head.length) {
      page.editor.commands.selectTextblockStart()
      if (this.words !== LANGUAGES[0]) page.type(' ')
      page.editor.commands.selectTextblockStart()
      page.editor.commands.joinBackward()
    }
  }

  private merge(one: Subject): void {
    const way = this.random.pick(['answer', 'answer', 'move', 'other'] as const)
    const other = this.random.pick(this.subjects.filter((each) => !this.mates(this.page, one).includes(each)))
    const old = { ...one }
    const first = (page: HeadlessEditor): void => {
      const now = { name: one.name, figure: one.figure }
      Object.assign(one, { name: old.name, figure: old.figure })
      if (way === 'answer') this.answer(page, one)
      else if (way === 'move') this.move(page, one)
      else this.reword(page, other)
      Object.assign(one, now)
    }
    const second = (page: HeadlessEditor): void => this.reword(page, one)
    const [offline, online] = this.random.below(2) === 0 ? [first, second] : [second, first]
    this.log.push('apart:')
    const conflicts = apart(this.page, offline, () => online(this.page))
    this.log.push(`merged with ${conflicts.length} conflicts`)
    // Another kind for words that a colleague has retyped is a conflict of their marks.
    if (way === 'other' || (way === 'answer' && (one.form === 'sum' || !old.answer)))
      expect(conflicts).toEqual([])
    // A conflict shows her both versions, and which words the text has is the merge's matter.
    const lines = this.page.lines().join()
    if (conflicts.length > 0 || !lines.includes(this.wordsOf(one))) this.isOver = true
  }

  isOver = false

  edit(): void {
    const { page, random } = this
    const one = random.pick(this.subjects)
    const way = random.pick([
      'reword',
      'reword',
      'rearrange',
      'rearrange',
      'merge',
      'merge',
      'answer',
      'add',
      'reload',
      'undo',
      'table',
    ] as const)
    if (way === 'reword') this.reword(page, one)
    else if (way === 'rearrange') this.rearrange(page, one)
    else if (way === 'merge') this.merge(one)
    else if (way === 'answer') this.answer(page, one)
    else if (way === 'reload') this.page = page.reopened()
    else if (way === 'add') {
      const added = this.create(random.pick(['sum', 'dated', 'note'] as const))
      this.log.push(`add ${added.name} below ${one.name}`)
      this.newLine(page, one)
      page.type(this.wordsOf(added))
      this.subjects.push(added)
    } else if (way === 'undo') {
      const manager = undoManagerOf(page.editor.state)
      const depth = manager?.undoStack.length ?? 0
      this.move(page, one)
      while ((manager?.undoStack.length ?? 0) > depth) page.editor.commands.undo()
      this.log.push('undo')
    } else if (roleOf(textOf(page), this.subjects[0]?.figure ?? 0) === 'cost') this.setInTable()
    this.page.leave()
  }

  private setInTable(): void {
    const [one] = this.subjects as [Subject]
    const old = one.figure
    one.figure = this.newFigure()
    this.log.push(`table ${old} → ${one.figure}`)
    operate(this.page, (text) => {
      const { block } = sumWith(text, old).sum
      const costs = text.plan.costs?.filter((cost) => cost.block === block) ?? []
      const index = costs.findIndex(({ amount }) => amount.value === old)
      return { type: 'set', entry: { block, kind: 'cost', index }, changes: { budget: String(one.figure) } }
    })
  }

  check(): void {
    const text = textOf(this.page)
    for (const one of this.subjects) {
      const { form, name, figure, answer } = one
      const isShared = this.mates(this.page, one).length > 1
      one.hasShared ||= isShared
      // A line that arrives among tasks is a row by its position (R21).
      const block = text.blocks.find((each) => each.text.includes(name))
      const position = block && lineRowOf(block)
      if (form === 'sum') {
        const role = roleOf(text, figure).replace('entry', 'cost')
        if (one.hasShared && role === 'asked: reworded') delete one.answer
        else if (answer) expect(role, name).toBe(answer)
        else expect(decidedRole(sumWith(text, figure).sum, text.front.decisions), name).toBeUndefined()
        if (!answer && !one.hasShared && (position ?? 'none') === 'none') expect(role, name).not.toBe('cost')
        continue
      }
      const rows = rowsWith(text, name)
      const said = rows.filter(isMarked).map((row) => ('task' in row ? 'monthlyItem' : 'goal'))
      if (answer === 'plain' && one.hasShared && rows.some(({ doubt }) => doubt?.reason === 'reworded'))
        delete one.answer
      else if (answer === 'plain') expect(rows, name).toEqual([])
      else if (answer === 'monthlyItem' && block?.kind === answer)
        expect(kindsOf(text, name), name).toEqual([answer])
      else if (answer) expect(said, name).toEqual([answer])
      else
        expect([said, form === 'dated' && rows.length === 0 && !isOffered(text, name)], name).toEqual([
          [],
          false,
        ])
    }
  }

  describe(): string {
    const { blocks, front } = blocksOfDoc(this.page.doc)
    const decisions = Object.values(front.decisions ?? {})
    const lines = blocks.slice(this.words.head.length).map(({ id, kind, row, text, marks = [] }) => {
      const own = decisions.flatMap((one) => ('block' in one && one.block === id ? printDecision(one) : []))
      return `${kind} ${row} ${text} [${own.join()}] ${marks.map(({ from, to }) => `${from}-${to}`).join()}`
    })
    return [...this.log, '', ...lines].join('\n')
  }
}

scenario({
  title: `R19 an answer stays with its line through ${EDITS} edits, moves and merges`,
  test: 5,
  soak: 1_000,
  run: (seed) => {
    const script = new Script(seed)
    try {
      for (let count = 0; count < EDITS; count++) {
        script.edit()
        if (script.isOver) return
        script.check()
      }
    } catch (cause) {
      throw new Error(`${String(cause)}\n${script.describe()}`, { cause })
    }
  },
})
