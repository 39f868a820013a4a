/** The valid comments that cost most to hold, to draw or to count, each of about `bytes` as JSON. */
import { BlockId, EventId, type PlanId, type UserId } from '#shared/plan/ids.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import type { Node } from '#shared/text/merge/node.ts'
import { planScope } from '../../server/store/record/journal.ts'
import { randomId } from '../../server/store/secrets.ts'
import type { Store } from '../../server/store/store.ts'

const anchor = { block: BlockId.parse('b1'), from: null, to: null, quote: '', before: '', after: '' }
const SENTENCE = '三月组织教职工开展春游活动，经费3000元，由文体委员负责。'

const paragraph = (text: string, id?: BlockId): Node => ({
  type: 'paragraph',
  attrs: id ? { id } : {},
  runs: text === '' ? [] : [{ text, marks: '' }],
  children: [],
})

const suggestion = (from: Node[], to: Node[]): PlanEventBody => ({
  kind: 'comment',
  anchor,
  text: '',
  patch: { version: 1, cell: null, after: [], move: [], from, to },
  fromDraft: {},
})

const proseOf = (characters: number): string => ''.padEnd(characters, SENTENCE)

export const COSTLY_EVENTS = {
  blocks: (bytes: number): PlanEventBody => {
    const length = bytes / (JSON.stringify(paragraph('')).length + 1)
    return suggestion([], [paragraph('增'), ...Array.from({ length }, () => paragraph(''))])
  },
  /** With the id of a plan's block, a page also reads the text as part of that plan. */
  prose: (bytes: number, block?: BlockId): PlanEventBody => {
    const text = proseOf(bytes / 6)
    return suggestion([paragraph(text, block)], [paragraph(text.replaceAll('三月', '四月'), block)])
  },
  short: (): PlanEventBody => ({ kind: 'comment', anchor, text: '好' }),
} satisfies Record<string, (bytes: number, block?: BlockId) => PlanEventBody>

/** Stores copies of an event without any check, as a release without shares did. */
export const storeEvents = (
  store: Store,
  { plan, author }: { plan: PlanId; author: UserId },
  body: PlanEventBody,
  count: number,
): Promise<void> =>
  store.transaction(async () => {
    const at = await store.journal.lastTime(planScope(plan))
    for (let index = 0; index < count; index++)
      await store.journal.append(planScope(plan), { id: EventId.parse(randomId()), author, at, body })
  })
