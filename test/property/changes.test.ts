/** Each source of a change meets a text in which colleagues have edited, moved, pasted, split, joined and deleted. */
import * as Y from 'yjs'
import { compareTexts } from '../../client/features/history/compareTexts.ts'
import { setAsideEdits } from '../../client/sync/merge/setAsideEdits.ts'
import { docOf } from '../../client/sync/yjs/updates.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { type Node, textOf } from '#shared/text/merge/node.ts'
import { restoringChanges } from '#shared/text/merge/applying/restore.ts'
import { StoredChange } from '#shared/text/merge/storedChange.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import {
  changeFaults,
  type Counts,
  type Edited,
  printBody,
  property,
  randomPlan,
  report,
  shuffled,
} from '../harness/merge/changes.ts'
import { threeWay } from '../harness/merge/replicas.ts'
import { WORD } from '../harness/merge/words.ts'

type Body = readonly Node[]

const stored = (changes: StoredChange[]): StoredChange[] =>
  StoredChange.array().parse(JSON.parse(JSON.stringify(changes)))
const wordsOf = (body: Body): string[] => body.flatMap((node) => textOf(node).match(WORD) ?? [])

function assertNone(...details: Parameters<typeof report>): void {
  const failure = report(...details)
  if (failure !== null) throw new Error(failure)
}

/** Each change applies to its base. On the later text it applies rightly and once, or says what is in its way. */
function checkLater(counts: Counts, changes: StoredChange[], base: Edited, later: Edited): void {
  for (const change of stored(changes)) {
    const [alone, result] = [applyChanges([change], base.body), applyChanges([change], later.body)]
    if (!('body' in alone))
      assertNone(
        [`a change is ${alone.outcome} on its base`],
        { base: base.body, from: change.from, to: change.to },
        base,
      )
    counts['body' in result ? 'applied' : 'refused']++
    if (!('body' in alone && 'body' in result)) continue
    const texts = { base: base.body, wanted: alone.body, current: later.body, result: result.body }
    assertNone(changeFaults(texts), texts, base, later)
    const again = applyChanges([change], result.body)
    if ('body' in again && wordsOf(again.body).join() !== wordsOf(result.body).join())
      assertNone(['it applies twice'], { ...texts, again: again.body }, base, later)
  }
}

property({
  regressions: [1036, 1167, 1295, 2107, 4038, 4451, 4578, 5410, 5436, 5553, 5648, 9081, 30247],
  title: 'the changes between two texts give the wanted one in any order, and apply to a later one',
  test: 8,
  soak: 1000,
  run: (seed, counts) => {
    const { writer, base, edited } = randomPlan(seed)
    const wanted = edited(base)
    const changes = stored(changesBetween(base.body, wanted.body))
    const [first = [], ...others] = [changes, changes.toReversed(), shuffled(changes, writer)].map(
      (order) => {
        const result = applyChanges(order, base.body)
        return 'body' in result ? result.body : []
      },
    )
    // Accepting also counts a typed list again, which its author may not have done.
    const [reached, meant] = [first, wanted.body].map((body) =>
      printBody(body).join().replaceAll(/\d+、/gu, ''),
    )
    assertNone(
      reached === meant ? [] : ['not the wanted text'],
      { base: base.body, wanted: wanted.body, first },
      wanted,
    )
    for (const other of others)
      assertNone(
        printBody(other).join() === printBody(first).join() ? [] : ['the order matters'],
        { base: base.body, first, other },
        wanted,
      )
    checkLater(counts, changes, { ...base, edits: wanted.edits }, edited(base))
  },
})

property({
  regressions: [
    1029, 1100, 1114, 1157, 1280, 2048, 2068, 2079, 3094, 3115, 4073, 4204, 5044, 5020, 5148, 5612, 5823,
    6015, 6020, 5518, 6037, 6059, 4565, 4665, 12029, 12134, 12484, 20104, 20215, 20299, 20425, 30046,
  ],
  title: '恢复这处 brings a block’s words back once, and removes no other block’s',
  test: 8,
  soak: 1000,
  run: (seed, counts) => {
    const { base, edited } = randomPlan(seed)
    const shown = edited(base, 5)
    const entries = compareTexts(
      blocksWithImages(base.doc),
      blocksWithImages(shown.doc),
      shown.doc,
      Y.encodeStateVector(base.doc),
    )
    const later = edited(shown)
    for (const entry of entries
      .filter((one) => one.kind === 'removed' || one.kind === 'changed')
      .slice(0, 6)) {
      const changes = restoringChanges(base.body, shown.body, [entry])
      const result = applyChanges(changes, shown.body)
      if (!('body' in result)) continue
      const [before, after] = [wordsOf(shown.body), wordsOf(result.body)]
      const own: string[] = entry.before.text.match(WORD) ?? []
      const text = entry.kind === 'changed' ? entry.after.text : ''
      // A split or a join has put its words into blocks that are restored with it.
      const others = wordsOf(
        shown.body.filter((node) => own.some((word) => textOf(node).includes(word) && !text.includes(word))),
      )
      const removed = [...(text.match(WORD) ?? []), ...others]
      const faults = [
        ...after
          .filter((word, index) => after.indexOf(word) !== index)
          .map((word) => `${word} is there twice`),
        ...own
          .filter((word) => !after.includes(word) && others.length === 0)
          .map((word) => `${word} is not back`),
        ...before
          .filter((word) => !after.includes(word) && !removed.includes(word))
          .map((word) => `${word} is lost`),
      ]
      assertNone(
        faults.map((fault) => `${fault} (${entry.kind} ${own[0]})`),
        { earlier: base.body, shown: shown.body, result: result.body },
        shown,
      )
      checkLater(counts, changes, shown, later)
    }
  },
})

property({
  regressions: [1025, 1035, 1039, 1055, 1071, 1116, 1118, 1143, 2074, 9081, 20591],
  title: 'after a restore, set-aside edits are the device’s own, and apply to a later text',
  test: 8,
  soak: 1000,
  run: (seed, counts) => {
    const { base, edited } = randomPlan(seed)
    const [mine, current] = [edited(base), edited(base)]
    const received = docOf(Y.encodeStateAsUpdate(base.doc), { gc: false })
    Y.applyUpdate(received, Y.encodeStateAsUpdate(mine.doc))
    const record = { id: 'r', at: 0, reason: 'restored', base: null, keys: [], done: [] } as const
    const edits = setAsideEdits({ ...record, mine: Y.encodeStateAsUpdate(received) }, current.doc)
    const { conflicts } = threeWay(base.doc, mine.doc, current.doc)
    const all = applyChanges(
      edits.map(({ patch }) => patch),
      current.body,
    )
    if (conflicts.length === 0 && 'body' in all) {
      const [old, own, theirs, result] = [
        wordsOf(base.body),
        wordsOf(mine.body),
        wordsOf(current.body),
        wordsOf(all.body),
      ]
      const isWanted = (word: string): boolean =>
        old.includes(word) ? own.includes(word) && theirs.includes(word) : true
      const faults = [...new Set([...own, ...theirs])].filter(
        (word) => isWanted(word) && !result.includes(word),
      )
      const revived = result.filter((word) => old.includes(word) && !theirs.includes(word))
      const texts = { base: base.body, mine: mine.body, current: current.body, result: all.body }
      assertNone(
        [...faults.map((word) => `${word} is lost`), ...revived.map((word) => `${word} is back`)],
        texts,
        mine,
        current,
      )
      checkLater(
        counts,
        edits.map(({ patch }) => patch),
        current,
        edited(current),
      )
    }
  },
})

property({
  regressions: [1512, 2004, 2007, 2048, 4081, 4370, 4648, 12051],
  knownFaults: { 20030: 'a choice over text pasted between sections is refused on its own base' },
  maxRefused: 0.4,
  title: 'a conflict’s choice applies to a later text',
  test: 8,
  soak: 1000,
  run: (seed, counts) => {
    const { base, edited } = randomPlan(seed)
    const [ours, theirs] = [edited(base, 6), edited(base, 6)]
    const { doc, conflicts } = threeWay(base.doc, ours.doc, theirs.doc)
    const merged = { doc, body: readTree(doc).body, edits: `${ours.edits} + ${theirs.edits}` }
    checkLater(
      counts,
      conflicts.map(({ patch }) => patch),
      merged,
      edited(merged),
    )
  },
})
