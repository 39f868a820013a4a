import type { Editor } from '@tiptap/core'
import type * as Y from 'yjs'
import type { BlockId } from '#shared/plan/ids.ts'
import { standardNumber } from '#shared/plan/numbering/numbering.ts'
import {
  FAMILIES,
  type Family,
  type ProofFinding,
  type ProofKind,
  type Proofreading,
} from '#shared/reading/proofreading/finding.ts'
import { PROOF_WORDS, proofMessage } from '#shared/reading/proofreading/words.ts'
import { setIgnored } from '#shared/text/ignoredFindings.ts'
import { fullWidthLabel } from '#shared/text/punctuation.ts'
import { fixPlaces } from '../../editor/commands/fixPlaces.ts'
import { convertAllLabels } from '../../editor/format/fullWidth.ts'
import { removeClutter } from '../../editor/paste/removeClutter.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { keysLabel } from '../../lib/shortcuts.ts'
import { Button } from '../../ui/Button.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { findingWords } from './messages.ts'

export { proofread } from '#shared/reading/proofreading/proofread.ts'

type Shared = {
  doc: Y.Doc
  /** Null if the text is read-only. */
  editor: Editor | null
  onGo: (block: BlockId) => void
  /** Receives what to announce. */
  onDone: (status: string) => void
}

/** These forms also apply to the numbers and month headings before the text. */
const LABEL_FIXES: Partial<Record<ProofKind, (label: string) => string>> = {
  'half-width': fullWidthLabel,
  'number-form': standardNumber,
}

function applyFix(editor: Editor, { kind, places }: ProofFinding): void {
  const convert = LABEL_FIXES[kind]
  if (kind === 'clutter') removeClutter(editor, places)
  else
    asOneUndo(editor, () => {
      fixPlaces(editor, places)
      if (convert) convertAllLabels(editor, convert)
    })
}

function ProofRow({ finding, doc, editor, onGo, onDone }: Shared & { finding: ProofFinding }) {
  const words = useMessages(findingWords)
  const message = proofMessage(finding, useLanguage())
  const lang = usePlanLang()
  const { kind, block, quote, quoteStart, places, key } = finding
  const [{ start, text, replacement }] = places
  const at = start - quoteStart
  const fixName =
    replacement === undefined
      ? null
      : kind === 'clutter' || (replacement === '' && places.length === 1 && text !== '')
        ? words.remove
        : places.length > 1 || replacement === ''
          ? words.fixAll
          : /[\p{L}\d]/u.test(replacement)
            ? words.changeTo(replacement)
            : words.fix
  const action = (name: string, variant: 'secondary' | 'quiet', run: () => void) => (
    <Button small variant={variant} aria-label={words.quickFixLabel(name, message)} onClick={run}>
      {name}
    </Button>
  )
  return (
    <li>
      <button type="button" className="check-place" lang={lang} onClick={() => onGo(block)}>
        {kind === 'clutter' ? (
          <span className="clamp prewrap">{places.map((place) => place.text).join('\n')}</span>
        ) : (
          <>
            {quote.slice(0, at)}
            <mark>{text}</mark>
            {quote.slice(at + text.length)}
          </>
        )}
      </button>
      <p className="soft small">{message}</p>
      {editor !== null && (
        <p className="row">
          {fixName !== null &&
            action(fixName, 'secondary', () => {
              applyFix(editor, finding)
              onDone(words.fixed(keysLabel('undo')))
            })}
          {action(words.ignore, 'quiet', () => {
            setIgnored(doc, [key], true)
            onDone(words.ignored)
          })}
        </p>
      )}
    </li>
  )
}

/** A group with more findings than this starts collapsed. */
const MAX_EXPANDED = 8

/** 校对: the proofreading findings by family, each with its fix and 忽略. */
export default function ProofList({ open, ignored, ...shared }: Shared & Proofreading) {
  const words = useMessages(findingWords)
  const { families } = PROOF_WORDS[useLanguage()]
  const groups = (Object.entries(FAMILIES) as [Family, readonly ProofKind[]][])
    .map(([family, kinds]) => ({ family, found: open.filter(({ kind }) => kinds.includes(kind)) }))
    .filter(({ found }) => found.length > 0)
  const showIgnored = (): void => {
    setIgnored(
      shared.doc,
      ignored.map(({ key }) => key),
      false,
    )
    shared.onDone('')
  }
  return (
    <section aria-label={words.proofreading}>
      {groups.map(({ family, found }) => (
        <details key={family} className="check-group" open={found.length <= MAX_EXPANDED}>
          <summary>
            {families[family]} · {found.length}
          </summary>
          <ul className="list check-list">
            {found.map((finding) => (
              <ProofRow key={finding.key} finding={finding} {...shared} />
            ))}
          </ul>
        </details>
      ))}
      {ignored.length > 0 && shared.editor !== null && (
        <Button small variant="quiet" onClick={showIgnored}>
          {words.showIgnored(ignored.length)}
        </Button>
      )}
    </section>
  )
}
