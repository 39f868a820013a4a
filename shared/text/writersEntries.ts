/** The entries of the `front` map that can keep words which the text has lost. Only writers get them (RULES W20). */
import * as Y from 'yjs'
import { ownerAnswersOf } from '#shared/plan/decisions/ownerAnswers.ts'
import { givenName, namesOf } from '#shared/plan/decisions/nameKeys.ts'
import { BODY } from './roots.ts'

/** Begins the key that others get in such an entry's place. */
export const BLANK_KEY = 'blank.'

/** Fact warnings and draft notes, of any version. */
const NOTE = /^(?:fact|note)\./u
const VERDICT = /^verdict\.\d+\./u

/** The people whom a verdict's key names. */
function namesIn(key: string): string[] {
  const verdicts = { [key.replace(VERDICT, '')]: 'right' as const }
  return [...namesOf(verdicts), ...[...ownerAnswersOf(verdicts).values()].flat().map(({ name }) => name)]
}

function wordsOf(doc: Y.Doc): string {
  const texts = doc.getXmlFragment(BODY).createTreeWalker((node) => node instanceof Y.XmlText)
  return [...texts]
    .flatMap((text) => (text instanceof Y.XmlText ? (text.toDelta() as { insert: unknown }[]) : []))
    .map(({ insert }) => (typeof insert === 'string' ? insert : ''))
    .join('')
}

/** Tells such entries by their key: writers' notes, and answers about somebody whom the text no longer names. */
export function writersEntriesOf(doc: Y.Doc): (key: string) => boolean {
  let words: string | undefined
  const isGone = (name: string): boolean => !(words ??= wordsOf(doc)).includes(givenName(name))
  return (key) => key.startsWith(BLANK_KEY) || NOTE.test(key) || namesIn(key).some(isGone)
}
