import type * as Y from 'yjs'
import { releasedFile, releasedJson } from '../released.ts'
import { TestApp } from '../testApp.ts'
import { docOfUpdate, type Draft } from './drafts.ts'

/** The random drafts of each release that has them. */
export const releasedDrafts = (): Y.Doc[] =>
  (['4cc5ad1', '2ca0a5b', 'c2f5698'] as const)
    .flatMap((release): Draft[] => releasedJson(release, 'drafts.json'))
    .map(({ update }) => docOfUpdate(update))

/** Those, and the drafts in which a member answered the questions of 0.8. */
export async function answeredDrafts(): Promise<Y.Doc[]> {
  const { plans } = releasedJson('2ca0a5b', 'expected.json')
  const { store } = new TestApp(undefined, releasedFile('2ca0a5b', 'gongni.sqlite'))
  const loaded = await Promise.all([plans.decided, plans.english].map((plan) => store.texts.load(plan)))
  return [...releasedDrafts(), ...loaded.map(({ doc }) => doc)]
}
