/** The entries of the `front` map that can keep words which the text has lost. Only writers get them (RULES W20). */
import { z } from 'zod'
import * as Y from 'yjs'
import { givenName } from '#shared/plan/decisions/owners.ts'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { isDecisionKey } from './decisionKeys.ts'
import { nameInVerdictKey } from '#shared/upgrade/front/verdictKeys.ts'
import { BODY, FRONT } from './roots.ts'

const Named = z.object({ name: z.string() })

/** Begins the key that others get in such an entry's place. */
export const BLANK_KEY = 'blank.'

/** Fact warnings and draft notes, of any version. */
const NOTE = /^(?:fact|note)\./u

/** The person whom a decision names. It is not validated, so that the relay's workers start without loading zod. */
const nameIn = (key: string, value: unknown): string | undefined =>
  isDecisionKey(key) ? parseUntrustedJson(Named, value)?.name : nameInVerdictKey(key)

function wordsOf(doc: Y.Doc): string {
  const texts = doc.getXmlFragment(BODY).createTreeWalker((node) => node instanceof Y.XmlText)
  return [...texts]
    .flatMap((text) => (text instanceof Y.XmlText ? (text.toDelta() as { insert: unknown }[]) : []))
    .map(({ insert }) => (typeof insert === 'string' ? insert : ''))
    .join('')
}

/** Tells the people whom the text no longer names. */
export function goneNamesOf(doc: Y.Doc): (name: string) => boolean {
  let words: string | undefined
  return (name) => !(words ??= wordsOf(doc)).includes(givenName(name))
}

/** Tells such entries by their key: writers' notes, and decisions about somebody whom the text no longer names. */
export function writersEntriesOf(doc: Y.Doc): (key: string) => boolean {
  const [front, isGone] = [doc.getMap(FRONT), goneNamesOf(doc)]
  return (key) => {
    if (key.startsWith(BLANK_KEY) || NOTE.test(key)) return true
    const name = nameIn(key, front.get(key))
    return name !== undefined && isGone(name)
  }
}
