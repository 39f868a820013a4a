import type * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import type { FormSearch } from '#shared/upgrade/frozen/steps.ts'
import { releasedFile, releasedJson, releasedRows } from '../../released.ts'
import { TestApp } from '../../testApp.ts'
import { docOfUpdate } from '../drafts.ts'

type Frozen = { canonical: string }

const searchFor = (doc: Y.Doc, { canonical }: Frozen): FormSearch => ({
  expected: fingerprintOf(canonical),
  freezeWith: (...rules) => frozenPlanOf(doc, ...rules),
})

export async function samples(): Promise<FormSearch[]> {
  const searches: FormSearch[] = []
  for (const release of ['14b10f7', 'b4ee23c'] as const) {
    const { store } = new TestApp(undefined, releasedFile(release, 'gongni.sqlite'))
    for (const row of releasedRows<Frozen & { plan: PlanId }>(release, 'SELECT * FROM frozen_texts'))
      searches.push(searchFor((await store.texts.load(row.plan)).doc, row))
  }
  for (const release of ['2ca0a5b', 'c2f5698'] as const)
    for (const text of Object.values<Frozen & { update: string }>(releasedJson(release, 'frozen.json')))
      searches.push(searchFor(docOfUpdate(text.update), text))
  return searches
}
