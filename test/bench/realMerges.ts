/**
 * Replays the merge commits of a git repository's prose with git, with Yjs alone, with the three-way merge of the
 * words alone, and as a returning device merges them.
 * A heading is replayed as a paragraph. A chapter that one side translated and the other edited gives dozens of conflicts.
 */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPatch } from 'diff'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { documentsOf, linesOf } from '../harness/merge/prose.ts'
import { fork, type Merge, plainYjs } from '../harness/merge/replicas.ts'
import { type Merged, mergeOnReturn } from '../harness/rows/product.ts'

const PROSE = /\.(?:md|markdown|txt|rst|asc|adoc|asciidoc|tex)$/iu
/** A longer file is a book or a data set, and not a plan. */
const MAX_LINES = 3000
/** Checking the rows may add a tenth to the questions. */
const MAX_ASKING = 1.1

/** One file that both parents of a merge commit changed. `chosen` is what the commit has. */
export type RealMerge = Record<'base' | 'ours' | 'theirs' | 'chosen', string[]> & {
  name: string
  git: { questions: number; lines: string[] }
}

const run = (...args: string[]): SpawnSyncReturns<string> =>
  spawnSync('git', args, { encoding: 'utf8', maxBuffer: 2 ** 28 })

const paragraphs = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')

const isSame = (a: readonly string[], b: readonly string[]): boolean => a.join('\n') === b.join('\n')

/** Git gets the files as they are: the blank lines keep neighbouring edits apart. */
function mergeFile(texts: readonly string[]): RealMerge['git'] {
  const folder = mkdtempSync(join(tmpdir(), 'gongni-merge-'))
  const files = texts.map((text, index) => {
    writeFileSync(join(folder, String(index)), text)
    return join(folder, String(index))
  })
  const { stdout } = run('merge-file', '--stdout', ...files)
  rmSync(folder, { recursive: true })
  return { questions: stdout.split(`<<<<<<< ${files[0]}`).length - 1, lines: paragraphs(stdout) }
}

export function* mergesOf(repo: string): Generator<RealMerge> {
  const git = (...args: string[]): string => run('-C', repo, ...args).stdout
  const log = run('-C', repo, 'rev-list', '--min-parents=2', '--max-parents=2', '--parents', 'HEAD')
  if (log.status !== 0)
    throw new Error(`Cannot read the history of ${repo}: ${log.error?.message ?? log.stderr}`)
  const seen = new Set<string>()
  for (const [commit = '', theirs = '', ours = ''] of paragraphs(log.stdout).map((line) => line.split(' '))) {
    const base = git('merge-base', theirs, ours).trim()
    if (['', theirs, ours].includes(base)) continue
    const changedBy = (side: string): Set<string> =>
      new Set(git('diff-tree', '-r', '-z', '--name-only', '--diff-filter=M', base, side).split('\0'))
    const changed = changedBy(ours)
    for (const path of changedBy(theirs)) {
      if (!changed.has(path) || !PROSE.test(path)) continue
      const texts = [theirs, base, ours, commit].map((id) => git('cat-file', 'blob', `${id}:${path}`))
      const [first = [], old = [], second = [], chosen = []] = texts.map(paragraphs)
      const key = JSON.stringify([old, ...[first, second].map(String).toSorted()])
      const isTrivial = isSame(first, second) || isSame(old, first) || isSame(old, second)
      if (isTrivial || seen.has(key) || chosen.length === 0 || old.length > MAX_LINES) continue
      seen.add(key)
      const name = `${commit.slice(0, 10)}-${path.replaceAll('/', '_')}`
      yield { name, base: old, ours: second, theirs: first, chosen, git: mergeFile(texts.slice(0, 3)) }
    }
  }
}

const difference = (title: string, from: readonly string[], to: readonly string[]): string =>
  createPatch(title, `${from.join('\n')}\n`, `${to.join('\n')}\n`, '', '', { context: 1 })

type Outcome = RealMerge['git']

const outcomeOf = ({ doc, conflicts }: Merged): Outcome => ({
  questions: conflicts.length,
  lines: linesOf(doc),
})

const wordsAlone: Merge = (base, ours, theirs) => {
  const { tree, conflicts } = mergeTrees(readTree(base), readTree(ours), readTree(theirs))
  const doc = fork(ours.clientID, ours, theirs)
  writeTree(doc, tree)
  return { doc, conflicts }
}

const noCounts = () => ({
  merges: 0,
  'stops to ask': 0,
  questions: 0,
  "silent, not git's clean result": 0,
  "silent, not the authors'": 0,
})

function count(
  counts: ReturnType<typeof noCounts>,
  { git, chosen }: RealMerge,
  { questions, lines }: Outcome,
): void {
  counts.merges++
  counts['stops to ask'] += Number(questions > 0)
  counts.questions += questions
  if (questions > 0) return
  counts["silent, not git's clean result"] += Number(git.questions === 0 && !isSame(lines, git.lines))
  counts["silent, not the authors'"] += Number(!isSame(lines, chosen))
}

/** With `out`, each silent result that is not what the authors chose is written there, to be read. */
export function replay(merges: Iterable<RealMerge>, out?: string): void {
  if (out !== undefined) mkdirSync(out, { recursive: true })
  const counts = { git: noCounts(), 'Yjs alone': noCounts(), 'words alone': noCounts(), Gongni: noCounts() }
  const failures: string[] = []
  for (const merge of merges) {
    const { name, base, ours, theirs, chosen, git } = merge
    const documents = documentsOf(base, ours, theirs)
    const [words, own] = [outcomeOf(wordsAlone(...documents)), outcomeOf(mergeOnReturn(...documents))]
    count(counts.git, merge, git)
    count(counts['Yjs alone'], merge, outcomeOf(plainYjs(...documents)))
    count(counts['words alone'], merge, words)
    count(counts.Gongni, merge, own)
    if (own.questions > 0 || isSame(own.lines, chosen)) continue
    if (words.questions > 0 || !isSame(own.lines, words.lines))
      failures.push(`${name} is silent, and neither the authors' result nor that of the words alone`)
    if (out === undefined) continue
    const parts = [
      difference('chosen by the authors, then merged', chosen, own.lines),
      difference('base, then first parent', base, theirs),
      difference('base, then second parent', base, ours),
    ]
    writeFileSync(join(out, `${name}.diff`), parts.join('\n'))
  }
  console.table(counts)
  for (const figure of ['stops to ask', 'questions'] as const)
    if (counts.Gongni[figure] > MAX_ASKING * counts['words alone'][figure])
      failures.push(`${figure}: over ${MAX_ASKING} times those of the words alone`)
  if (failures.length > 0) throw new Error(failures.join('\n'))
}
