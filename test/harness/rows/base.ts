/** The plans that cases start from. Each is read once. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type * as Y from 'yjs'
import { BlockId } from '#shared/plan/ids.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import type { Text } from '#shared/writing/change/change.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText } from '#shared/writing/write.ts'
import { fork } from '../merge/replicas.ts'
import { Writer as Random } from '../merge/words.ts'
import { decideRows } from '#shared/reading/reader/lines.ts'
import { planOf, textOf, written } from '../operations.ts'
import { GENERATED } from './plans.ts'
import { type Name, namesIn, type View, viewOf } from './view.ts'

export type Base = {
  doc: Y.Doc
  text: ReadText
  names: Name[]
  view: View
  /** Reads a later version, and only its changed blocks anew. */
  read: (doc: Y.Doc) => ReadText
}

/** The ids are the same in every run, so that a case depends only on its seed. */
export function baseOf({ front, blocks }: Text): Base {
  const doc = fork(1)
  writeBlocks(
    doc,
    front,
    blocks.map((block, at) => ({ ...block, id: BlockId.parse(`b${at}`) })),
  )
  const text = readText(blocksOfDoc(doc))
  const [names, reread] = [namesIn(text), makeReader(text.sources())]
  const read = (later: Y.Doc): ReadText => {
    const now = blocksOfDoc(later)
    return { ...now, ...reread(now.front, now.blocks) }
  }
  return { doc, text, names, view: viewOf(text, names), read }
}

/** Half of the plans are as an import makes them, and the others as older drafts are. */
const deciderOf = (variant: number) => (variant % 4 < 2 ? decideRows : undefined)

/** In half of the generated plans, the open sums were dismissed before the members parted. */
function generatedBase(generate: (random: Random) => string, variant: number): Base {
  const base = baseOf(planOf(generate(new Random(variant)), deciderOf(variant)))
  const sums = [...base.view.values()].flatMap(({ sum }) => sum ?? [])
  if (sums.length === 0 || variant % 2 === 1) return base
  return baseOf(written(base.text, ...sums.map((sum) => ({ type: 'sum', sum, as: 'leftOut' }) as const)))
}

const CORPUS = process.env['GONGNI_CORPUS']
const FILES = CORPUS
  ? readdirSync(CORPUS)
      .filter((name) => name.endsWith('.txt'))
      .toSorted()
      .map((name) => join(CORPUS, name))
  : []

/** Of each generated layout. */
const VARIANTS = 40
const GENERATORS = new Map(Object.entries(GENERATED))

/** A fifth of the cases are on the corpus, if there is one. */
export const LAYOUTS = [...GENERATORS.keys(), ...(FILES.length > 0 ? ['corpus', 'corpus', 'corpus'] : [])]

const bases = new Map<string, Base>()

export function anyBase(layout: string, random: Random): Base {
  if (!LAYOUTS.includes(layout))
    throw new Error(
      `No layout ${layout}. There are ${[...GENERATORS.keys()].join(', ')}, and corpus with GONGNI_CORPUS.`,
    )
  const generate = GENERATORS.get(layout)
  for (let tries = 0; tries < 100; tries++) {
    const variant = random.between(1, generate ? VARIANTS : FILES.length)
    const key = `${layout} ${variant}`
    const base =
      bases.get(key) ??
      (generate
        ? generatedBase(generate, variant)
        : baseOf(textOf(readFileSync(FILES[variant - 1] ?? '', 'utf8'), deciderOf(variant))))
    bases.set(key, base)
    if (base.names.length >= 2) return base
  }
  throw new Error(`The plans of ${layout} have no rows.`)
}
