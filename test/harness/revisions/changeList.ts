/**
 * Carries out a list of changes with the mouse and keys, in any browser. test/fixtures/changeLists.json has three
 * lists, which a model wrote without sight of the code.
 */
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { source } from '../programs.ts'

export type Step = {
  after?: string
  before?: string
  select?: [first: string, last: string]
  nth?: number
  type?: string
  key?: string
  paste?: string
  toolbar?: 'numbered' | 'bulleted'
  comment?: string
  reload?: boolean
}
/** `comments` has the words that each comment is on afterwards, or null if they are gone. */
export type Change = {
  intent: string
  steps: Step[]
  lines: string[]
  comments: Record<string, string | null>
}
export type ChangeList = { name: string; start: 'typed' | 'imported'; plan: string[]; changes: Change[] }

export const CHANGE_LISTS = JSON.parse(
  readFileSync(source('test/fixtures/changeLists.json'), 'utf8'),
) as ChangeList[]

type Point = { x: number; y: number }
type Words = { words: string; nth: number; isEnd: boolean; from?: string | undefined }

/** What a browser's driver must do. */
export type Hands = {
  evaluate: <Argument, Result>(run: (argument: Argument) => Result, argument: Argument) => Promise<Result>
  click: (point: Point, withShift: boolean) => Promise<void>
  /** Such as Control+z. */
  press: (keys: string) => Promise<void>
  type: (text: string) => Promise<void>
  button: (name: string) => Promise<void>
  comment: (text: string) => Promise<void>
  reload: () => Promise<void>
}

/** Runs in the page: the point before or after the `nth` of these words, counting from the words `from`. */
function pointAt({ words, nth, isEnd, from }: Words): Point {
  const walker = document.createTreeWalker(
    document.querySelector('.tiptap') ?? document,
    NodeFilter.SHOW_TEXT,
  )
  const units: [Node, number][] = []
  let [text, line] = ['', null as Element | null | undefined]
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    if (node.parentElement?.closest('.chips, [class^="collaboration-carets"]')) continue
    const own = node.parentElement?.closest('.tiptap > *')
    if (own !== line) units.push([node, 0])
    text += (own === line ? '' : '\n') + node.textContent
    line = own
    for (let at = 0; at < (node.textContent?.length ?? 0); at++) units.push([node, at])
  }
  let start = -1
  for (let count = 0; count < nth; count++) start = text.indexOf(from ?? words, start + 1)
  if (from && start >= 0) start = text.indexOf(words, start)
  const [node, offset] = units[start + (isEnd ? words.length - 1 : 0)] ?? []
  if (start < 0 || !node || offset === undefined) throw new Error(`not in the text: ${words}`)
  node.parentElement?.scrollIntoView({ block: 'center' })
  const range = document.createRange()
  range.setStart(node, offset)
  range.setEnd(node, offset + 1)
  const { left, right, top, bottom } = range.getBoundingClientRect()
  return { x: isEnd ? right - 1 : left + 1, y: (top + bottom) / 2 }
}

/** Runs in the page: its lines as they are shown, and the marked words of each card's comment. */
function shown(comments: string[]): { lines: string[]; comments: Record<string, string | null> } {
  const copy = document.querySelector('.tiptap')?.cloneNode(true) as HTMLElement
  for (const widget of copy.querySelectorAll('.chips, [class^="collaboration-carets"]')) widget.remove()
  const marks = [...copy.querySelectorAll('[aria-details]')]
  const wordsOf = (comment: string): string | null => {
    const card = [...document.querySelectorAll('[role=comment]')].find(({ textContent }) =>
      textContent.includes(comment),
    )
    const own = marks.filter((mark) =>
      mark
        .getAttribute('aria-details')
        ?.split(' ')
        .includes(card?.id ?? ''),
    )
    return own.map(({ textContent }) => textContent).join('') || null
  }
  return {
    lines: [...copy.children].map((line) => (line.getAttribute('data-number') ?? '') + line.textContent),
    comments: Object.fromEntries(comments.map((comment) => [comment, wordsOf(comment)])),
  }
}

function pasteText(text: string): void {
  const event = new ClipboardEvent('paste', { bubbles: true, cancelable: true })
  const clipboardData = new DataTransfer()
  clipboardData.setData('text/plain', text)
  // Firefox ignores the data that is given to the constructor.
  document.activeElement?.dispatchEvent(
    Object.defineProperty(event, 'clipboardData', { value: clipboardData }),
  )
}

/** Longer than a double click, and than the pause that ends an undo step. */
const HAND_MS = 550

async function clickAt(hands: Hands, words: Words, withShift = false): Promise<void> {
  await sleep(HAND_MS)
  await hands.click(await hands.evaluate(pointAt, words), withShift)
  // The editor hears of a click's selection in a later task.
  await hands.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))), null)
}

async function take(hands: Hands, { after, before, select, nth = 1, ...step }: Step): Promise<void> {
  const words = after ?? before ?? select?.[0]
  if (words) await clickAt(hands, { words, nth, isEnd: after !== undefined })
  if (select) await clickAt(hands, { words: select[1], nth, isEnd: true, from: select[0] }, true)
  if (step.type) await hands.type(step.type)
  if (step.key) await hands.press(step.key)
  if (step.paste) await hands.evaluate(pasteText, step.paste)
  if (step.toolbar) await hands.button(step.toolbar === 'numbered' ? '编号列表' : '项目列表')
  if (step.comment) await hands.comment(step.comment)
  if (step.reload) await hands.reload()
}

export async function takeSteps(hands: Hands, steps: readonly Step[]): Promise<void> {
  for (const step of steps) await take(hands, step)
}

const squeezed = (text: string | null): string | null => text && text.replace(/[\s\u2060]/gu, '')

/** A month and its first task, typed as one line, are shown as two. So line ends after a colon are not compared. */
const normal = ({ lines, comments }: Pick<Change, 'lines' | 'comments'>) => ({
  text: lines.map(squeezed).filter(Boolean).join('\n').replaceAll('：\n', '：'),
  comments: Object.entries(comments).map(([comment, words]) => `${comment}: ${squeezed(words)}`),
})

/** Makes a change, clicks in the title, and waits until the page shows what she expects. */
export async function makeChange(hands: Hands, change: Change, timeout?: number): Promise<void> {
  await takeSteps(hands, change.steps)
  await clickAt(hands, { words: change.lines[0] ?? '', nth: 1, isEnd: true })
  await expect
    .poll(async () => normal(await hands.evaluate(shown, Object.keys(change.comments))), {
      message: change.intent,
      ...(timeout && { timeout }),
    })
    .toEqual(normal(change))
}
