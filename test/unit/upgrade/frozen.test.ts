import { expect, test } from 'vitest'
import { type FrozenText, freeze, frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { releasedJson } from '../../harness/released.ts'
import { docOfUpdate } from '../../harness/upgrade/drafts.ts'

test.each(['2ca0a5b', 'c2f5698'] as const)(
  '[O5] a text that %s froze keeps its code without a stored copy',
  (release) => {
    const texts = Object.values<FrozenText & { update: string }>(releasedJson(release, 'frozen.json'))
    expect(texts.length).toBeGreaterThan(0)
    for (const { update, canonical, fingerprint } of texts)
      expect(freeze(docOfUpdate(update), fingerprint)).toEqual({ canonical, fingerprint })
  },
)

test('a draft of c2f5698 has the owners of its owner cells', () => {
  const { plan } = frozenPlanOf(docOfUpdate(releasedJson('c2f5698', 'frozen.json').table.update))
  expect(plan.monthly.map(({ owner }) => owner)).toEqual(['Tom', 'Sam', 'Jo', 'Anne'])
})
