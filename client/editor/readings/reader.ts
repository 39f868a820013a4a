import { Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { Plugin } from '@tiptap/pm/state'
import type { DecorationSet } from '@tiptap/pm/view'
import { check, type Finding } from '#shared/plan/check.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { currentLanguage, type Language } from '../../i18n/language.ts'
import { decorateReadings, type Reading, readingEvents } from './readingMarks.ts'
import { type PlanReader, readerKey, type TypedPlanState } from './typedPlan.ts'

export const findingsOf = memoizeWeak(({ plan, front, blocks }: TypedPlanState): Finding[] =>
  check(plan, front, blocks),
)

const cache = new WeakMap<Node, { readings: readonly Reading[]; language: Language; set: DecorationSet }>()

const sameReadings = (a: readonly Reading[], b: readonly Reading[]): boolean =>
  a.length === b.length && a.every((reading, index) => reading === b[index])

/** `decorateReadings`, memoized by node, readings and language. */
function readingsOf(node: Node, id: BlockId, readings: readonly Reading[]): DecorationSet {
  const before = cache.get(node)
  const language = currentLanguage()
  if (before?.language === language && sameReadings(before.readings, readings)) return before.set
  const set = decorateReadings(node, id, readings)
  cache.set(node, { readings, language, set })
  return set
}

/** A goal or item block shows its own readings; other text, whatever was found in it. */
function readingsByBlock({ goals, monthly }: Plan): Map<BlockId, Reading[]> {
  const readings = Map.groupBy<BlockId, Reading>([...goals, ...monthly], ({ block }) => block)
  for (const [block, all] of readings) {
    const own = all.filter(({ source }) => source === 'block')
    if (own.length > 0) readings.set(block, own)
  }
  return readings
}

/** Gives `TypedPlan` the reader, which loads after the editor. */
export const Reader = Extension.create({
  name: 'reader',
  addProseMirrorPlugins() {
    const read = makeReader()
    const reader: PlanReader = {
      read: memoizeWeak(({ front, blocks }) => ({ front, blocks, ...read(front, blocks) })),
      decorator: (text) => {
        const readings = readingsByBlock(reader.read(text).plan)
        return (node, { id }) => {
          const own = readings.get(id)
          return own && readingsOf(node, id, own)
        }
      },
    }
    return [new Plugin({ key: readerKey, reader, props: { handleDOMEvents: readingEvents } })]
  },
})
