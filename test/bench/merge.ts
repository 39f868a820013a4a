/** The same offline histories with Yjs alone and with the three-way merge, and the time of a merge. */
import { readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import type * as Y from 'yjs'
import { runEncounters } from '../harness/merge/encounters.ts'
import { fork, plainYjs, threeWay } from '../harness/merge/replicas.ts'
import { Writer } from '../harness/merge/words.ts'
import { quantile } from './figures.ts'
import { mergeCost } from './mergeCost.ts'
import { mergesOf, replay } from './realMerges.ts'
import { releaseMergeCost } from './releaseMergeCost.ts'
import { sized } from './quick.ts'

const HISTORIES = sized(1000, 6)
/** Of 25 blocks each. */
const PARTS = sized(40, 2)
const EDITS = sized(500, 10)
const RUNS = sized(7, 1)
const MERGES = Object.entries({ 'Yjs alone': plainYjs, 'three-way': threeWay })

async function correctness(): Promise<string[]> {
  const failures: string[] = []
  const { runHistory } = await import('../harness/merge/history.ts')
  for (const [name, run] of MERGES) {
    const outcomes = Array.from({ length: HISTORIES }, (_, index) => runHistory(index + 1, run, true))
    const wrong = outcomes.filter(({ failure }) => failure !== null).length
    const disjoint = outcomes.filter(({ isDisjoint }) => isDisjoint)
    const edits = disjoint.reduce((sum, outcome) => sum + outcome.edits, 0)
    const needless = disjoint.flatMap(({ conflicts }) => conflicts).length
    console.log(
      `${name}: silent wrong results in ${wrong} of ${HISTORIES} histories; ` +
        `${needless} needless conflicts for ${edits} disjoint edits (${((100 * needless) / edits).toFixed(2)}%)`,
    )
    const plans = Array.from({ length: HISTORIES }, (_, index) => runEncounters(index + 1, run))
    console.log(
      `  in ${HISTORIES} plans with repeated words, sections with a wrong result: ` +
        `${plans.flatMap(({ faults }) => faults).length}; with a needless question: ` +
        `${plans.flatMap((plan) => plan.needless).length}`,
    )
    if (run === threeWay && (wrong > 0 || plans.some(({ faults }) => faults.length > 0)))
      failures.push('the merge has wrong results')
  }
  return failures
}

async function speed(): Promise<void> {
  const { edit } = await import('../harness/merge/editor.ts')
  const { randomEdit } = await import('../harness/merge/randomEdits.ts')
  const session = {
    writer: new Writer(1),
    slots: new Map<string, string>(),
    reshaped: new Set<string>(),
    focus: null,
  }
  const base = session.writer.plan(PARTS)
  const offline = (clientID: number): Y.Doc => {
    const doc = fork(clientID, base)
    edit(doc, (editor) => {
      for (let count = 0; count < EDITS; count++) randomEdit(editor, session)
    })
    return doc
  }
  const [ours, theirs] = [offline(2), offline(3)]
  console.log(
    `${EDITS} edits on each side in ${(25 * PARTS).toLocaleString('en')} blocks, including loading both sides into one document:`,
  )
  let baseline: number | undefined
  for (const [name, run] of MERGES) {
    const times = Array.from({ length: RUNS }, () => {
      const start = performance.now()
      run(base, ours, theirs)
      return performance.now() - start
    })
    const median = quantile(times, 0.5)
    baseline ??= median
    console.log(
      `  ${name}: first ${times[0]?.toFixed(0)} ms, median of ${RUNS} ${median.toFixed(0)} ms (${(median / baseline).toFixed(1)}×)`,
    )
  }
}

/** `repo`: git repositories to replay instead. `out`: a folder for the results that their authors did not choose. */
export type MergeOptions = { repo?: string[]; out?: string; plans?: string; release?: string }

export async function merge({ repo, out, plans, release }: MergeOptions): Promise<void> {
  if (release !== undefined) {
    if (plans === undefined) throw new Error('--release needs --plans.')
    return releaseMergeCost(release, plans)
  }
  if (repo !== undefined)
    return replay(
      repo.flatMap((one) => [...mergesOf(one)]),
      out,
    )
  // The editor's modules import style sheets and need the build's Traditional Chinese, so they load after this hook.
  const { addTraditional } = await import('../../server/build/traditional.ts')
  const hooks = registerHooks({
    load: (url, context, next) => {
      if (url.endsWith('.css')) return { format: 'module', source: '', shortCircuit: true }
      const loaded = next(url, context)
      if (!/\/client\/.*\.ts$/u.test(url)) return loaded
      return { ...loaded, source: addTraditional(readFileSync(new URL(url), 'utf8'), url) }
    },
  })
  const tooSlow = mergeCost()
  await speed()
  const { needlessQuestions } = await import('./needlessQuestions.ts')
  const failures = [...tooSlow, ...needlessQuestions(plans), ...(await correctness())]
  hooks.deregister()
  if (failures.length > 0) throw new Error(failures.join('; '))
}
