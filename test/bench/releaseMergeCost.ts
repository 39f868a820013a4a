/** The processor time of merging random table edits of real plans, beside that of an earlier release. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import * as Y from 'yjs'
import { sum } from '#shared/plan/lib/sum.ts'
import { mergeBacklog } from '../../client/sync/merge/backlog.ts'
import { Writer as Random } from '../harness/merge/words.ts'
import { textOf } from '../harness/operations.ts'
import { type Base, baseOf } from '../harness/rows/base.ts'
import { membersOf } from '../harness/rows/cases.ts'
import { quantile } from './figures.ts'
import { timeMerge } from './mergeCost.ts'

const BLOCKS = 100
const MAX_RATIO = 2
const [WARM_UP, ROUNDS] = [4, 60]

/** Few real plans are long enough, so the Chinese ones of a folder are joined in the order of their names. */
function basesIn(folder: string): Base[] {
  const bases: Base[] = []
  let words = ''
  for (const name of readdirSync(folder).toSorted()) {
    const plan = name.endsWith('.txt') ? readFileSync(join(folder, name), 'utf8') : ''
    if (!/\p{Script=Han}/u.test(plan)) continue
    const { front, blocks } = textOf((words += `${plan}\n`))
    if (blocks.length < BLOCKS) continue
    bases.push(baseOf({ front, blocks: blocks.slice(0, BLOCKS) }))
    words = ''
  }
  return bases.filter(({ names }) => names.length >= 2)
}

/** `release` is a checkout that shares this one's `node_modules`. */
export async function releaseMergeCost(release: string, plans: string): Promise<void> {
  const url = pathToFileURL(resolve(release, 'client/sync/merge/backlog.ts')).href
  const earlier = (await import(url)) as { mergeBacklog: typeof mergeBacklog }
  const bases = basesIn(plans)
  if (bases.length === 0) throw new Error(`The plans in ${plans} have fewer than ${BLOCKS} blocks with rows.`)
  const rounds = Array.from({ length: WARM_UP + ROUNDS }, (_, round) =>
    bases.map((base, at) => {
      const [ours, theirs] = membersOf('pair', base, new Random(round * bases.length + at + 1), []).members
      if (!ours || !theirs) throw new Error('A pair has two members.')
      const update = Y.encodeStateAsUpdate(theirs.doc, Y.encodeStateVector(base.doc))
      const time = (merge: typeof mergeBacklog): number =>
        timeMerge(base.doc, ours.doc, (start, own) => merge(start, own, [update], 9), { isOpen: true })
      // They take turns to go first, since the second collects the first one's garbage.
      const first = round % 2 === 0 ? time(mergeBacklog) : undefined
      return { before: time(earlier.mergeBacklog), now: first ?? time(mergeBacklog) }
    }),
  )
  const runs = rounds.slice(WARM_UP).flat()
  const [before, now] = [runs.map((run) => run.before), runs.map((run) => run.now)]
  const [median, total] = [quantile(now, 0.5) / quantile(before, 0.5), sum(now) / sum(before)]
  console.log(
    `${runs.length} merges on ${bases.length} texts of ${BLOCKS} blocks: median ${quantile(now, 0.5).toFixed(1)} ms, ` +
      `${median.toFixed(2)}× the release's ${quantile(before, 0.5).toFixed(1)} ms; in total ${total.toFixed(2)}×`,
  )
  if (Math.max(median, total) > MAX_RATIO)
    throw new Error(`A merge takes over ${MAX_RATIO} times the release's.`)
}
