/** A seeded script of revisions. Each is made with keys in the editor, and by hand in the outline. */
import * as Y from 'yjs'
import { passagesOfEditor, positionOfSpot } from '../../../client/editor/comments/passages.ts'
import { undoManagerOf } from '../../../client/editor/yjs/binding.ts'
import { mergeBacklog } from '../../../client/sync/merge/backlog.ts'
import { anchorResolver } from '#shared/text/anchorResolver.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { commentedWords, commentOn } from '../commentsOn.ts'
import { typedPlanOf } from '../merge/clientModules.ts'
import { HeadlessEditor } from '../merge/headlessEditor.ts'
import {
  copyOf,
  type Line,
  type List,
  markerOf,
  type Outline,
  type Phrase,
  printed,
  STYLES,
  targetsOf,
  tasksOf,
  wordsOf,
} from './outline.ts'

const CHINESE = {
  title: '2027年工会工作计划',
  headings: ['一、工作目标', '二、每月安排', '三、保障措施'],
  month: (month: number) => `${month}月`,
  goals: ['发展会员N人。', '走访职工N人。', '培训骨干N名。', '办好职工食堂。', '争创先进之家。'],
  tasks: [
    '举办跳绳比赛。',
    '组织读书会。',
    '看望退休职工。',
    '开展义务植树。',
    '举办书法展。',
    '组织健康体检。',
  ],
  colleague: { goals: '建好母婴室。', month: '放映电影。', rules: '做好宣传报道。' },
  rewordings: ['好', '认真', '继续做实'],
  rules: ['加强组织领导。', '落实工作责任。', '听取职工意见。', '严格财务纪律。'],
}
const ENGLISH = {
  title: 'Staff association plan 2027',
  headings: ['Goals', 'Monthly calendar', 'Principles'],
  month: (month: number) => new Date(2027, month - 1).toLocaleString('en', { month: 'long' }),
  goals: ['Recruit N members.', 'Train N reps.', 'Visit N workplaces.', 'Improve the canteen.'],
  tasks: [
    'Hold a quiz night.',
    'Run a book sale.',
    'Organise a picnic.',
    'Visit retired staff.',
    'Plant the orchard.',
  ],
  colleague: { goals: 'Reopen our library.', month: 'Screen a film.', rules: 'Minutes are public.' },
  rewordings: ['o', 'er', 'ably so'],
  rules: ['We listen to members.', 'We keep open books.', 'We decide together.'],
}

/** The revisions that a script with `rewords` makes more often. */
const REWORDING = [
  'reword',
  'reword',
  'reword',
  'reword',
  'reword',
  'cutAndPasteWords',
  'split',
  'join',
  'cutAndPaste',
]

export type Outcome = 'found' | 'gone' | 'falselyGone' | 'misplaced'

type Place = { list: List; at: number }
const squeezed = (text: string): string => text.replace(/\s/gu, '')

export class Script {
  readonly log: string[] = []
  private outline: Outline
  private page: HeadlessEditor
  private readonly words: typeof CHINESE
  /** `atDeletion` has the phrases that were left when the commented one was deleted, and `on` the one that replaced it. */
  readonly comments = new Map<Phrase, { anchor: Anchor; atDeletion?: Set<Phrase> | undefined; on?: Phrase }>()
  private state: number
  private target = 10

  private readonly rewords: boolean
  private readonly lacksComments: boolean

  /**
   * With `rewords`, the plan has a comment from the start, and commented words are reworded and moved as well.
   * With `lacksComments`, others make the comments, and her page never gets them.
   */
  constructor(seed: number, rewords = false, lacksComments = false) {
    this.rewords = rewords
    this.lacksComments = lacksComments
    this.state = (Math.imul(seed, 2_654_435_761) >>> 1) % 2_147_483_646 || 1
    const style = STYLES[seed % 4] ?? ''
    this.words = /[-.]/u.test(style) && this.below(2) === 0 ? ENGLISH : CHINESE
    const { title, headings, month } = this.words
    const list = (kind: List['kind'], lead: string[], number?: number): List => ({
      kind,
      lead,
      ...(number && { month: number }),
      lines: Array.from({ length: 1 + this.below(3) }, () => this.line(kind)),
    })
    const [goals = '', schedule = '', rules = ''] = headings
    const lists = [
      list('goals', [title, goals]),
      list('month', [schedule, month(2)], 2),
      list('month', [month(6)], 6),
      list('month', [month(9)], 9),
      list('rules', [rules]),
    ]
    this.outline = { style, lists }
    const isTyped = Math.floor(seed / 4) % 2 === 0
    this.page = new HeadlessEditor(isTyped ? '' : printed(this.outline).join('\n'))
    this.log.push(`${isTyped ? 'typed' : 'imported'} ${printed(this.outline).join('¶')}`)
    if (isTyped) this.typePlan()
    if (rewords) this.revise(['comment'])
  }

  private below(count: number): number {
    this.state = (this.state * 48_271) % 2_147_483_647
    return Math.floor(this.state / 7) % count
  }

  private pick<T>(all: readonly T[]): T | undefined {
    return all[this.below(Math.max(1, all.length))]
  }

  private line(kind: List['kind']): Line {
    return Array.from({ length: 1 + this.below(2) }, (): Phrase => {
      const text = this.pick(this.words[kind === 'month' ? 'tasks' : kind]) ?? ''
      return text.includes('N')
        ? { text: text.replace('N', `${++this.target}`), target: this.target }
        : { text }
    }).slice(0, kind === 'goals' ? 1 : 2)
  }

  /** She types the first marker of each list, and in half the plans all of them. */
  private typePlan(): void {
    const typesAll = this.below(2) === 0
    const { style, lists } = this.outline
    const typed = lists.flatMap(({ lead, lines }) => [
      ...lead,
      ...lines.map((line, at) => (typesAll || at === 0 ? markerOf(style, at) : '') + wordsOf(line)),
    ])
    this.page.type(...typed)
    this.page.leave()
  }

  private places(kind?: List['kind']): Place[] {
    return this.outline.lists.flatMap((list) =>
      kind && kind !== list.kind ? [] : list.lines.map((_, at) => ({ list, at })),
    )
  }

  /** The position before a phrase of a line, by default its end. It is counted from the end, whatever holds the number. */
  private position({ list, at }: Place, phrase = Infinity, page = this.page): number {
    const { lists } = this.outline
    const above = lists
      .slice(0, lists.indexOf(list) + 1)
      .flatMap((one) => [...one.lead, ...(one === list ? one.lines.slice(0, at) : one.lines)])
    const headings = lists.slice(0, lists.indexOf(list) + 1).filter(({ month }) => month).length
    const end = page.editor.state.doc.resolve(0).posAtIndex(above.length - headings + 1) - 1
    return end - wordsOf(list.lines[at]?.slice(phrase) ?? []).length
  }

  private click(place: Place, phrase?: number, page = this.page): void {
    page.editor.commands.setTextSelection(this.position(place, phrase, page))
  }

  private select(from: number, to: number): void {
    this.page.editor.commands.setTextSelection({ from, to })
  }

  /** A quarter of a second without a key, after which the page looks its comments up. */
  private pause(): void {
    if (this.lacksComments) return
    for (const { anchor } of this.comments.values()) commentedWords(this.page, anchor)
  }

  /** She clicks where she was. */
  private reload(): void {
    const { from } = this.page.editor.state.selection
    this.pause()
    this.page = this.page.reopened()
    this.pause()
    this.select(from, from)
  }

  /** From the end of the line above, or else to the start of the one below. */
  private selectLines({ list, at }: Place, count: number): void {
    const start = (index: number): number =>
      this.page.editor.state.doc.resolve(this.position({ list, at: index })).start()
    if (at > 0 && (at + count === list.lines.length || this.below(2) === 0))
      this.select(this.position({ list, at: at - 1 }), this.position({ list, at: at + count - 1 }))
    else this.select(start(at), start(at + count))
  }

  private insertAfter(place: Place, page = this.page, line = this.line(place.list.kind)): Line {
    this.click(place, undefined, page)
    page.type('', wordsOf(line))
    page.leave()
    return line
  }

  /** Each returns false if it does not apply at that place. */
  private readonly revisions: Record<string, (place: Place, line: Line) => boolean | void> = {
    insertAfter: (place) => void place.list.lines.splice(place.at + 1, 0, this.insertAfter(place)),
    insertBefore: (place) => {
      const line = this.line(place.list.kind)
      this.click(place, 0)
      this.page.press('Enter', 'ArrowUp')
      this.page.type(wordsOf(line))
      place.list.lines.splice(place.at, 0, line)
    },
    reloadWhileTyping: (place) => {
      if (place.list.kind === 'goals') return false
      const line = this.line(place.list.kind)
      this.click(place)
      this.page.type('', wordsOf(line).slice(0, 3))
      this.reload()
      this.page.type(wordsOf(line).slice(3))
      return void place.list.lines.splice(place.at + 1, 0, line)
    },
    deleteLines: (place) => {
      const count = 1 + this.below(2)
      if (place.at + count > place.list.lines.length || count === place.list.lines.length) return false
      this.selectLines(place, count)
      this.page.press('Backspace')
      return void place.list.lines.splice(place.at, count)
    },
    deleteWordsThenLine: (place) => {
      if (place.list.lines.length === 1) return false
      this.select(this.position(place, 0), this.position(place))
      this.page.press('Backspace', place.at === 0 && !place.list.month ? 'Delete' : 'Backspace')
      return void place.list.lines.splice(place.at, 1)
    },
    split: (place, line) => {
      if (line.length < 2) return false
      this.click(place, 1)
      this.page.press('Enter')
      return void place.list.lines.splice(place.at + 1, 0, line.splice(1))
    },
    join: (place, line) => {
      const { list, at } = place
      if (at === 0 || line.length + (list.lines[at - 1]?.length ?? 0) > 3) return false
      const isBackspace = this.below(2) === 0
      if (isBackspace) this.click(place, 0)
      else this.click({ list, at: at - 1 })
      this.page.press(isBackspace ? 'Backspace' : 'Delete')
      return void list.lines[at - 1]?.push(...list.lines.splice(at, 1).flat())
    },
    move: (place, line) => {
      const { list, at } = place
      const step = this.below(2) === 0 ? -1 : 1
      const other = list.lines[at + step] ? list : this.outline.lists[this.outline.lists.indexOf(list) + step]
      if (other?.kind !== list.kind || list.lines.length === 1) return false
      this.click(place)
      this.page.press(step < 0 ? 'Alt+ArrowUp' : 'Alt+ArrowDown')
      list.lines.splice(at, 1)
      return void other.lines.splice(other === list ? at + step : step < 0 ? Infinity : 0, 0, line)
    },
    cutAndPaste: (place) => {
      const count = 1 + this.below(2)
      if (place.at + count > place.list.lines.length || count === place.list.lines.length) return false
      this.selectLines(place, count)
      const slice = this.page.cut()
      this.pause()
      const moved = place.list.lines.splice(place.at, count)
      const target = this.pick(this.places(place.list.kind)) ?? place
      const isBefore = this.below(2) === 0
      this.click(target, isBefore ? 0 : undefined)
      this.page.paste(slice)
      return void target.list.lines.splice(target.at + Number(!isBefore), 0, ...moved)
    },
    pasteFromElsewhere: (place) => {
      const lines = Array.from({ length: 1 + this.below(3) }, () => this.line(place.list.kind))
      const style = this.pick([...STYLES, '']) ?? ''
      this.click(place)
      this.page.press('Enter')
      this.page.paste(lines.map((line, at) => markerOf(style, at) + wordsOf(line)).join('\n'))
      return void place.list.lines.splice(place.at + 1, 0, ...lines)
    },
    addMonth: ({ list, at }) => {
      const { lists, style } = this.outline
      const month = (list.month ?? 12) + 1
      if (month > 12 || lists.some((one) => one.month === month)) return false
      const [heading, line] = [this.words.month(month), this.line('month')]
      const isLast = at === list.lines.length - 1
      this.click({ list, at })
      this.page.type('', heading)
      if (this.below(2) === 0) {
        this.reload()
      }
      this.page.type('', (isLast ? markerOf(style, 0) : '') + wordsOf(line))
      const lines = [line, ...list.lines.splice(at + 1)]
      return void lists.splice(lists.indexOf(list) + 1, 0, { kind: 'month', month, lead: [heading], lines })
    },
    undo: () => {
      const before = copyOf(this.outline)
      const depth = undoManagerOf(this.page.editor.state)?.undoStack.length ?? 0
      const texts = before.lists.flatMap(({ lines }) => lines.flat()).map((one) => [one, one.text] as const)
      const more = this.rewords ? Object.keys(this.rewordings) : []
      this.revise(['deleteLines', 'split', 'join', 'move', 'cutAndPaste', 'pasteFromElsewhere', ...more])
      this.pause()
      const isRedone = this.below(3) === 0
      let steps = 0
      for (; (undoManagerOf(this.page.editor.state)?.undoStack.length ?? 0) > depth; steps++)
        this.page.editor.commands.undo()
      this.pause()
      if (isRedone) for (; steps > 0; steps--) this.page.editor.commands.redo()
      else {
        this.outline = before
        for (const [phrase, text] of texts) phrase.text = text
      }
    },
    reload: () => this.reload(),
    comment: (place, line) => {
      const index = this.below(line.length)
      const phrase = line[index] ?? { text: '' }
      const [page, from] = [
        this.lacksComments ? this.page.reopened() : this.page,
        this.position(place, index),
      ]
      page.editor.commands.setTextSelection({ from, to: from + phrase.text.length - 1 })
      this.comments.set(phrase, { anchor: commentOn(page) })
    },
    colleagueInsertsOffline: (place, anchor) => {
      const [base, colleague] = [new Y.Doc(), this.page.reopened()]
      Y.applyUpdate(base, Y.encodeStateAsUpdate(this.page.doc))
      // Two members who add the same words are asked whether they mean one line.
      const text = this.words.colleague[place.list.kind]
      const added = this.insertAfter(place, colleague, [{ text }])
      // Of two lines at one place, either may come first.
      const own = this.pick(this.places(place.list.kind).filter(({ list, at }) => list.lines[at] !== anchor))
      if (own)
        this.revisions[this.pick(['insertAfter', 'deleteWordsThenLine', 'split']) ?? '']?.(
          own,
          own.list.lines[own.at] ?? [],
        )
      this.page.leave()
      this.pause()
      const { repair, conflicts } = mergeBacklog(
        base,
        colleague.doc,
        [Y.encodeStateAsUpdate(this.page.doc)],
        base.clientID,
      )
      if (conflicts.length > 0)
        throw new Error(`a needless conflict: ${JSON.stringify(conflicts[0]).slice(0, 300)}`)
      const backlog = [Y.encodeStateAsUpdate(colleague.doc), ...(repair ? [repair] : [])]
      Y.applyUpdate(this.page.doc, Y.mergeUpdates(backlog), 'remote')
      place.list.lines.splice(place.list.lines.indexOf(anchor) + 1, 0, added)
    },
  }

  /** A phrase of the line, if possible one with a comment. */
  private phraseIn(line: Line): number {
    const commented = line.findIndex((phrase) => this.comments.has(phrase))
    return commented < 0 ? this.below(line.length) : commented
  }

  private readonly rewordings: Script['revisions'] = {
    /** She types over some or all of a phrase, deletes and retypes that, types inside it, or deletes a part. */
    reword: (place, line) => {
      const index = this.phraseIn(line)
      const { text = '', target } = line[index] ?? {}
      // Other words could change what the reader takes for a goal.
      if (target !== undefined) return false
      const [start, size, how] = [this.position(place, index), text.length - 1, this.below(5)]
      const from = how === 4 ? 0 : this.below(size)
      const to = how === 4 ? size : how === 2 ? from : from + 1 + this.below(Math.min(3, size - from))
      const typed = how === 3 ? '' : (this.pick(this.words.rewordings) ?? '')
      const reworded = text.slice(0, from) + typed + text.slice(to)
      if (to + from === 0 || !/^\S.+\S.$/u.test(reworded) || reworded.includes('  ')) return false
      const isKeyByKey = how === 1 || (how === 4 && this.below(2) === 0)
      this.select(start + (isKeyByKey ? to : from), start + to)
      for (let left = isKeyByKey ? to - from : Number(how === 3); left > 0; left--)
        this.page.press('Backspace')
      for (const character of typed) {
        if (this.below(3) === 0) this.pause()
        this.page.type(character)
      }
      this.log.push(`  ${text} to ${reworded}`)
      return void Object.assign(line[index] ?? {}, { text: reworded })
    },
    cutAndPasteWords: (place, line) => {
      const target = this.pick(this.places(place.list.kind)) ?? place
      const [index, into] = [this.phraseIn(line), target.list.lines[target.at] ?? []]
      if (line.length < 2 || into.length > 2) return false
      this.select(this.position(place, index), this.position(place, index + 1))
      const [slice, moved] = [this.page.cut(), line.splice(index, 1)]
      if (this.below(2) === 0) this.pause()
      const at = this.below(into.length + 1)
      this.click(target, at)
      this.page.paste(slice)
      return void into.splice(at, 0, ...moved)
    },
  }

  revise(
    names = [...Object.keys(this.revisions), 'comment', 'comment', ...(this.rewords ? REWORDING : [])],
  ): void {
    const revisions = { ...this.revisions, ...this.rewordings }
    const isCommented = ({ list, at }: Place): boolean =>
      list.lines[at]?.some((one) => this.comments.has(one)) === true
    for (let tries = 0; tries < 50; tries++) {
      const [name = '', anywhere] = [this.pick(names), this.pick(this.places())]
      const place =
        (this.rewords && this.below(3) > 0 && this.pick(this.places().filter(isCommented))) || anywhere
      if (!place) return
      this.log.push(`${name} at line ${place.at + 1} of ${place.list.lead.at(-1)}`)
      if (revisions[name]?.(place, place.list.lines[place.at] ?? []) !== false) break
      this.log.pop()
    }
    this.page.leave()
  }

  /** How each comment fares on a page that has only the stored text. */
  outcomes(): Outcome[] {
    const { doc, editor } = this.page
    const [placeOf, text] = [anchorResolver(doc, passagesOfDoc(doc)), passagesOfEditor(editor.state.doc)]
    return [...this.comments].map(([phrase, { anchor }]) => {
      const [own] = this.places().flatMap((place) => {
        const at = place.list.lines[place.at]?.indexOf(phrase) ?? -1
        return at < 0 ? [] : { from: this.position(place, at), to: this.position(place, at + 1) }
      })
      const place = placeOf(anchor)
      if (place.kind !== 'range') return own ? 'falselyGone' : 'gone'
      const [from, to] = [positionOfSpot(text, place.from), positionOfSpot(text, place.to)]
      return own && from < own.to && own.from < to ? 'found' : 'misplaced'
    })
  }

  /** What the page shows, and what the outline says that it should. */
  compare(): Record<'actual' | 'expected', Record<string, unknown>> {
    const plan = typedPlanOf(this.page.editor.state)?.plan
    const present = this.outline.lists.flatMap((list) => list.lines.flat())
    const starts = this.places().flatMap((place) =>
      (place.list.lines[place.at] ?? []).map((_, at) => this.position(place, at)),
    )
    const comments = [...this.comments].map(([phrase, comment]) => {
      const found = commentedWords(this.page, comment.anchor)
      const under = found && present[starts.indexOf(found.from)]
      // Words that she deletes, and then pastes from elsewhere, have moved.
      if (
        under &&
        comment.atDeletion?.has(under) === false &&
        under.text === `${comment.anchor.quote}${under.text.at(-1)}`
      )
        comment.on = under
      const own = present.includes(phrase) ? phrase : comment.on
      const isThere = own !== undefined && present.includes(own)
      comment.atDeletion = isThere ? undefined : (comment.atDeletion ?? new Set(present))
      return {
        actual: found ? `${found.words} at ${found.from}` : 'gone',
        expected: isThere ? `${own.text.slice(0, -1)} at ${starts[present.indexOf(own)]}` : 'gone',
      }
    })
    return {
      actual: {
        text: this.page
          .listing()
          .map((line) => squeezed(line.replace(/^(?:heading|paragraph|goal|monthlyItem)[\d,]*/u, '')))
          .join('¶'),
        tasks: plan?.monthly.map(({ months, quote }) => squeezed(`${months.join()}${quote}`)).join('¶'),
        targets: plan?.goals.flatMap(({ value }) => value ?? []).join(),
        comments: comments.map(({ actual }) => actual).join('¶'),
      },
      expected: {
        text: printed(this.outline).map(squeezed).join('¶'),
        tasks: tasksOf(this.outline).map(squeezed).join('¶'),
        targets: targetsOf(this.outline).join(),
        comments: comments.map(({ expected }) => expected).join('¶'),
      },
    }
  }
}

export const REVISIONS = 8

/** Null, or the first difference from the outline with the steps that led to it. */
export function faultOf(seed: number, script = new Script(seed)): string | null {
  for (let step = 0; ; step++) {
    const { actual, expected } = script.compare()
    const part = Object.keys(expected).find((name) => actual[name] !== expected[name])
    const fault = (what: string): string => [`seed ${seed}: ${what}`, ...script.log].join('\n  ')
    if (part) return fault(`${part}\n  is      ${String(actual[part])}\n  and not ${String(expected[part])}`)
    if (step === REVISIONS) return null
    try {
      script.revise()
    } catch (error) {
      return fault(String(error))
    }
  }
}
