/** What members do in the task table. A step's `row` aims it, so that two members' edits meet. */
import * as Y from 'yjs'
import { CurrentText } from '#shared/documents/review/currentText.ts'
import { suggestionsFor } from '#shared/documents/review/suggest.ts'
import { BlockId, type EventId } from '#shared/plan/ids.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { readText, write } from '#shared/writing/write.ts'
import type { Visit } from '../browser/tab.ts'
import { mentions, type Value } from '../checks/ledger.ts'
import { verify } from '../checks/rules.ts'
import { SENTENCE } from '../world/planText.ts'
import { factOf, factsOf, type Field, type Row, shows, viewOf } from '../world/view.ts'
import type { Action, Scene } from './step.ts'

/** No two are alike, so no merge may take one for another. */
const NEW_TITLES = {
  monthlyItem: ['组织登山', '开办夜校', '举行茶话会', '安排体检', '开展技能比武', '走访困难家庭'],
  cost: ['场地租金', '交通补贴', '宣传印刷', '器材维修'],
}
const SURNAMES = '赵钱孙李周吴郑冯陈杨朱秦许何吕张孔曹严金魏陶姜谢邹潘范彭鲁韦马袁唐罗'
const MONTHS = Array.from({ length: 12 }, (_, index) => `${index + 1}月`)

type Editing = Scene & { doc: Y.Doc; visit: Visit; target: Row }

const editing =
  (action: (scene: Editing) => string | null): Action =>
  (scene) => {
    const { world, tab, row } = scene
    if (!tab?.editable || tab.visit === null) return null
    const { doc } = tab.editable
    const { rows } = viewOf(doc).table
    if (rows.length === 0) return null
    const target = rows.find(({ title }) => title === row) ?? world.random.pick(rows)
    const story = action({ ...scene, doc, visit: tab.visit, target })
    return story && `${tab.name} ${story}.`
  }

const idsOf =
  ({ world }: Scene) =>
  (): BlockId =>
    BlockId.parse(`s${world.random.uint32().toString(36)}`)

/** False if the writer refuses. */
function apply(scene: Scene, doc: Y.Doc, operation: Operation): boolean {
  const { change, refused } = write(readText(blocksOfDoc(doc)), [operation], idsOf(scene))
  if (refused.size === 0) applyToDoc(doc, change, idsOf(scene))
  return refused.size === 0
}

/** A value that this row has never been given. Sums and owners are also new to the plan. */
function newValue({ world, ledger }: Scene, title: string, field: Field): Value | null {
  const number = ledger.newNumber()
  const months = MONTHS.filter((month) => !ledger.history.isGiven(factOf(title, field, month)))
  const surname = SURNAMES[number]
  if (months.length === 0 || surname === undefined) return null
  const words = { due: world.random.pick(months), owners: `${surname}明`, budget: `${111 + 10 * number}元` }
  return { title, field, words: words[field] }
}

/** Sets a field in `doc`. A cost has only its budget. */
function setField(scene: Editing, doc: Y.Doc, wanted: Field): (Value & { fact: string; old: string }) | null {
  const { title, ref } = scene.target
  const field = ref.kind === 'cost' ? 'budget' : wanted
  const value = newValue(scene, title, field)
  if (value === null || !apply(scene, doc, { type: 'set', entry: ref, changes: { [field]: value.words } }))
    return null
  const [fact, old] = [factOf(title, field, value.words), factOf(title, field, scene.target[field])]
  scene.ledger.history.give(fact, old)
  return { ...value, fact, old }
}

const setting = (field: Field): Action =>
  editing((scene) => {
    const { ledger, doc, visit } = scene
    const value = setField(scene, doc, field)
    if (value === null) return null
    ledger.release([value.old])
    ledger.addValue(value, visit)
    return `sets ${value.fact}`
  })

export const TABLE = {
  'set a budget': setting('budget'),
  'set an owner': setting('owners'),
  'set a month': setting('due'),

  'add a row': editing((scene) => {
    const { ledger, doc, visit, target } = scene
    const kind = target.ref.kind === 'cost' ? 'cost' : 'monthlyItem'
    const title = NEW_TITLES[kind].find((one) => !ledger.history.isGiven(one))
    const value = title === undefined ? null : newValue(scene, title, 'budget')
    if (value === null) return null
    const row = { title: value.title, due: target.due, owners: '', budget: value.words }
    const changes = { what: row.title, budget: row.budget }
    const place = kind === 'cost' ? {} : { months: [Number.parseInt(row.due)], near: target.ref.block }
    if (!apply(scene, doc, { type: 'add', id: idsOf(scene)(), kind, changes, ...place })) return null
    for (const fact of factsOf(row)) ledger.history.give(fact)
    ledger.addValue(value, visit)
    return `adds ${row.title} for ${row.budget} near ${target.title}`
  }),

  /** The first cost stays, so that the 合计 always has something to total. */
  'delete a row': editing((scene) => {
    const { world, ledger, doc, visit, target } = scene
    const kept = world.committee.table.rows.find(({ ref }) => ref.kind === 'cost')
    if (target.title === kept?.title || !apply(scene, doc, { type: 'delete', entry: target.ref })) return null
    ledger.addDeletion(target.title, visit, factsOf(target))
    return `deletes ${target.title}`
  }),

  'stop counting a row': editing((scene) => {
    const { ledger, doc, target } = scene
    if (!SENTENCE.includes(target.title) || !apply(scene, doc, { type: 'drop', entry: target.ref }))
      return null
    ledger.noteDropped(target.title)
    return `stops counting ${target.title}`
  }),

  /** As in 建议模式: the operation is made on a private copy, and its difference is posted. */
  suggest: editing((scene) => {
    const { world, ledger, doc, visit } = scene
    const draft = new Y.Doc()
    Y.applyUpdate(draft, Y.encodeStateAsUpdate(doc))
    const value = setField(scene, draft, world.random.pick(['budget', 'budget', 'owners']))
    if (value === null) return null
    let card: EventId | undefined
    for (const { content } of suggestionsFor(
      new CurrentText(doc),
      readTree(doc).body,
      readTree(draft).body,
    )) {
      const text = ledger.newWord()
      const id = visit.tab.session?.journal.propose({ kind: 'comment', text, ...content, fromDraft: {} })
      ledger.add('comment', text, visit)
      if (mentions(JSON.stringify(content), value.words)) card ??= id
    }
    // A later card changes the 合计, which must be true without it.
    if (card !== undefined) ledger.suggestions.set(card, value)
    return `suggests ${value.fact}`
  }),

  'accept a suggestion': editing(({ world, ledger, doc, visit }) => {
    const { client, session } = visit.tab
    const thread = session?.journal.threads.get().find(({ id }) => ledger.suggestions.has(id))
    const value = thread && ledger.suggestions.get(thread.id)
    if (!session || !thread || !value) return null
    ledger.suggestions.delete(thread.id)
    const fact = factOf(value.title, value.field, value.words)
    const before = viewOf(doc)
    void client.acceptSuggestion(session, thread.id).then((isAccepted) => {
      const after = viewOf(doc)
      const holds = isAccepted
        ? shows(after, fact) || ledger.history.dropped.has(value.title)
        : after.whole === before.whole
      verify(
        world,
        'a suggestion takes effect or says why not',
        holds,
        () => `${fact} is ${isAccepted ? '' : 'not '}accepted`,
      )
      ledger.releaseChanges(before, after)
      if (isAccepted) ledger.addValue(value, visit)
    })
    return `accepts the suggestion of ${fact}`
  }),
} satisfies Record<string, Action>
