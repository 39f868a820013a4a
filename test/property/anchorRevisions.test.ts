/**
 * A comment in a plan that is revised, with equal words in other lines. A second editor makes the same edits with the
 * commented words in bold, which the editor carries along by itself, and so tells where they really are.
 */
import { expect } from 'vitest'
import { passagesOfEditor, positionOfSpot } from '../../client/editor/comments/passages.ts'
import { undoManagerOf } from '../../client/editor/yjs/binding.ts'
import { anchorResolver } from '#shared/text/anchorResolver.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { scenario } from '../harness/cases.ts'
import { commentOn, placeOn, yDocOf } from '../harness/commentsOn.ts'
import { HeadlessEditor } from '../harness/merge/headlessEditor.ts'
import { fork } from '../harness/merge/replicas.ts'
import { Writer as Random } from '../harness/merge/words.ts'

const TITLES = ['走访困难职工', '读书会', '发放春节慰问品', '组织春游']
const OWNERS = ['高敏', '孙涛', '王丽']
const NEW_TITLES = ['拔河比赛', '歌咏比赛', '安全检查', '健康讲座', '义务植树', '技能竞赛']
const STEPS = 8

const task = (random: Random, title: string): string =>
  random.oneOf([
    `${title}。`,
    `${title}，${random.oneOf(OWNERS)}负责。`,
    `${title}，${random.oneOf(OWNERS)}负责，经费2000元。`,
  ])

function planOf(random: Random): string {
  const style = random.oneOf([(n: number) => `${n}、`, (n: number) => `（${n}）`, () => ''])
  const tasks = (): string[] => [1, 2, 3].map((n) => style(n) + task(random, random.oneOf(TITLES)))
  const months = ['三月份', '七月份'].flatMap((month) => [month, ...tasks()])
  return ['工会工作计划', '一、总体要求', task(random, random.oneOf(TITLES)), '二、月度安排', ...months].join(
    '\n',
  )
}

/** The start and end of each line's words, but the title's. */
function linesOf({ editor }: HeadlessEditor): { from: number; to: number; text: string }[] {
  const { passages, starts } = passagesOfEditor(editor.state.doc)
  return passages
    .map(({ text }, at) => ({ from: starts[at] ?? 0, to: (starts[at] ?? 0) + text.length, text }))
    .slice(1)
}

/** From the first to the last bold character, and the bold ones among them. */
function boldIn({ editor }: HeadlessEditor): { from: number; to: number; words: string } | null {
  let bold: { from: number; to: number; words: string } | null = null
  editor.state.doc.descendants(({ marks, text = '' }, at) => {
    if (marks.some(({ type }) => type.name === 'bold'))
      bold = { from: bold?.from ?? at, to: at + text.length, words: (bold?.words ?? '') + text }
  })
  return bold
}

/** It returns its second half, if a person would pause before that. */
type Edit = (page: HeadlessEditor, random: Random, own: { from: number; to: number } | null) => unknown

const select = ({ editor }: HeadlessEditor, from: number, to = from): void => {
  editor.commands.setTextSelection({ from, to })
  editor.view.dispatch(editor.state.tr.setStoredMarks([]))
}

/** Half of the edits are made in the commented line. */
function lineFor(...[page, random, own]: Parameters<Edit>): { from: number; to: number; text: string } {
  const lines = linesOf(page)
  const other = random.oneOf(lines)
  return (random.between(0, 1) === 0 && lines.find(({ to }) => own !== null && own.from < to)) || other
}

/** Selects whole lines, up to the start of the next one. */
const selectLines: Edit = (page, random, own) => {
  const { from, to } = lineFor(page, random, own)
  const next = linesOf(page).filter((line) => line.from > from)
  select(page, from, next[random.between(0, 1)]?.from ?? to)
}

/** Selects the words up to a line's first comma or full stop. */
const selectTitle: Edit = (page, random, own) => {
  const { from, text } = lineFor(page, random, own)
  select(page, from, from + text.search(/[，。]|$/u))
}

const EDITS: Record<string, Edit> = {
  move(page, random, own) {
    select(page, lineFor(page, random, own).to)
    const { $from } = page.editor.state.selection
    const isLast = $from.index(0) + 1 === $from.doc.childCount
    if ($from.index(0) > 1)
      page.press(isLast ? 'Alt+ArrowUp' : random.oneOf(['Alt+ArrowUp', 'Alt+ArrowDown']))
  },
  split(page, random, own) {
    const { from, to } = lineFor(page, random, own)
    select(page, random.between(from, to))
    page.press('Enter')
  },
  join(page, random, own) {
    select(page, lineFor(page, random, own).from)
    page.editor.commands.joinTextblockBackward()
  },
  insert(page, random, own) {
    select(page, lineFor(page, random, own).to)
    page.press('Enter')
    page.editor.view.dispatch(page.editor.state.tr.setStoredMarks([]))
    page.type(task(random, random.oneOf(NEW_TITLES)))
  },
  retype(page, random, own) {
    select(page, lineFor(page, random, own).to)
    page.editor.commands.setNode(random.oneOf(['paragraph', 'goal']), {
      id: page.editor.state.selection.$from.parent.attrs['id'],
    })
  },
  deleteLines(page, random, own) {
    selectLines(page, random, own)
    page.cut()
  },
  deleteTitle(page, random, own) {
    selectTitle(page, random, own)
    page.cut()
  },
  pasteLines(page, random, own) {
    selectLines(page, random, own)
    const slice = page.cut()
    select(page, random.oneOf(linesOf(page)).from)
    return () => page.paste(slice)
  },
  pasteTitle(page, random, own) {
    selectTitle(page, random, own)
    const slice = page.cut()
    select(page, random.oneOf(linesOf(page)).to)
    return () => page.paste(slice)
  },
  pastePart(page, random, own) {
    const { from, to } = lineFor(page, random, own)
    const start = random.between(from, to)
    select(page, start, random.between(start, to))
    const slice = page.cut()
    const line = random.oneOf(linesOf(page))
    select(page, random.oneOf([line.from, line.to]))
    return () => slice.size > 0 && page.paste(slice)
  },
  reword(page, random, own) {
    const at = own && random.oneOf([own.from, own.to - 1])
    if (at === null) return
    page.editor.commands.setTextSelection({ from: at, to: at + 1 })
    page.type('改')
  },
  undo: ({ editor }) => editor.commands.undo(),
  redo: ({ editor }) => editor.commands.redo(),
}

/** Counted after each edit. `unique` quotes stood nowhere else. `swapped` is on the wrong one of two `tangled` quotes. */
const noTotals = () => ({ there: 0, followed: 0, unique: 0, uniqueFollowed: 0, tangled: 0, swapped: 0 })

function isBoldAt({ editor }: HeadlessEditor, position: number): boolean {
  return editor.state.doc.nodeAt(position)?.marks.some(({ type }) => type.name === 'bold') === true
}

function run(seed: number, isTracked: boolean, totals: ReturnType<typeof noTotals>): void {
  const random = new Random(seed)
  const source = planOf(random)
  const [page, shadow] = [new HeadlessEditor(source), new HeadlessEditor(source)]
  const line = random.oneOf(linesOf(page).filter(({ text }) => text.endsWith('。')))
  const quote = random.oneOf([line.text, ...(line.text.match(/^[^，。]+|[高孙王].|2000元/gu) ?? [])])
  const start = line.from + line.text.indexOf(quote)
  for (const one of [page, shadow]) select(one, start, start + quote.length)
  const anchor = commentOn(page)
  const edits = Object.entries(EDITS).filter(([name]) => isTracked || !['pastePart', 'reword'].includes(name))
  const look = () =>
    isTracked ? placeOn(page, anchor) : anchorResolver(page.doc, passagesOfDoc(page.doc))(anchor)
  look()
  shadow.editor.commands.setMark('bold')
  undoManagerOf(shadow.editor.state)?.clear()

  const story = [`${quote} in ${JSON.stringify(page.lines())} at ${start}`]
  const hasEqualLine = page.lines().filter((text) => text === line.text).length > 1
  let isTangled = false
  for (let step = 0; step < STEPS && linesOf(page).length > 3; step++) {
    const [name, edit] = random.oneOf(edits)
    const own = boldIn(shadow)
    for (const one of [page, shadow]) {
      undoManagerOf(one.editor.state)?.stopCapturing()
      const rest = edit(one, new Random(seed * STEPS + step), own)
      if (typeof rest !== 'function') continue
      look()
      rest()
    }
    // Bold can change what is one undo step, and then the second editor tells nothing more.
    if (shadow.lines().join('\n') !== page.lines().join('\n')) return
    story.push(`${name}: ${JSON.stringify(page.lines())}`)
    const [bold, place] = [boldIn(shadow), look()]
    const text = passagesOfEditor(page.editor.state.doc)
    const reloaded = fork(1, yDocOf(page))
    const because = `${story.join('\n')}\nbold ${JSON.stringify(bold)} ${JSON.stringify(place)}`
    expect(anchorResolver(reloaded, passagesOfDoc(reloaded))(anchor), because).toEqual(place)
    if (isTracked) {
      const ends = place?.kind === 'range' && [
        positionOfSpot(text, place.from),
        positionOfSpot(text, place.to) - 1,
      ]
      expect(ends && ends.map((end) => isBoldAt(shadow, end)), because).toEqual(bold !== null && [true, true])
      continue
    }
    const isWhole = bold?.words === quote && page.lines().join('').includes(quote)
    // The text cannot always tell equal words apart once they have shared a line, or equal lines after a paste.
    const hasSharedLine = page.lines().some((one) => one.split(quote.replace(/。$/u, '')).length > 2)
    isTangled ||= hasSharedLine || (hasEqualLine && name === 'pasteLines')
    if (isTangled) totals.tangled++
    if (isWhole) totals.there++
    if (isWhole && anchor.others?.length === 0) totals.unique++
    if (place?.kind !== 'range') {
      continue
    }
    const [from, to] = [positionOfSpot(text, place.from), positionOfSpot(text, place.to)]
    const isOnOwnWords = bold !== null && from < bold.to && bold.from < to
    // Other words that have taken their place in their line are marked as changed.
    const isRight = isOnOwnWords || (place.changed && place.block === anchor.block)
    expect(isRight || isTangled, because).toBe(true)
    if (!isRight) totals.swapped++
    if (isWhole && isOnOwnWords) totals.followed++
    if (isWhole && isOnOwnWords && anchor.others?.length === 0) totals.uniqueFollowed++
  }
}

scenario({
  title: '[J7] among equal words, a comment is on its own words, and is gone only if they all are',
  test: 20,
  soak: 2_500,
  run: (seed) => run(seed, true, noTotals()),
})

const totals = noTotals()
scenario({
  title:
    '[J7] if the editor does not know of a comment, the search finds its own words or says that they are gone',
  test: 20,
  soak: 2_500,
  run: (seed) => run(seed, false, totals),
  checkTotals: () => {
    expect(totals.uniqueFollowed / totals.unique).toBeGreaterThan(0.97)
    expect(totals.followed / totals.there).toBeGreaterThan(0.9)
    expect(totals.swapped / totals.tangled).toBeLessThan(0.1)
  },
})
