import { useState } from 'react'
import { copySectionsOf, withInstruction, writeLines } from '#shared/documents/polish/copy.ts'
import { planLines } from '#shared/documents/review/planLines.ts'
import { langOfBlocks } from '#shared/plan/blocks/lang.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { useMessages } from '../../i18n/messages.ts'
import { today } from '../../lib/dates.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { TextArea } from '../../ui/Field.tsx'
import { SelectField } from '../../ui/Select.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useMemberNames } from '../../ui/useNames.ts'
import { polishWords } from './messages.ts'
import { useSources } from './useSources.ts'

type Props = { session: PlanSession; onPaste: () => void; onClose: () => void }

const WHOLE = -1
/** A summary's facts, for writing it anew. */
const REQUEST = -2

export default function CopyDialog({ session, onPaste, onClose }: Props) {
  const words = useMessages(polishWords)
  const { committee } = useMe()
  const [lines] = useState(() => planLines(session.doc))
  const [lang] = useState(() => langOfBlocks(blocksOfDoc(session.doc).blocks))
  const [chosen, setChosen] = useState(WHOLE)
  const [isCopied, setCopied] = useState(false)
  const members = useMemberNames(session.journal, true)
  const { sources, isMissing } = useSources(session)
  const all = copySectionsOf(lines)
  const top = Math.min(...all.map(({ level }) => level))
  const sections = all.filter(({ level }) => level <= top + 1)
  const section = sections[chosen]
  const text = writeLines(lines.printed.slice(section?.from, section?.to))
  const sheet = sources?.sheet(section && text) ?? []
  const request = sources && chosen === REQUEST ? sources.request(committee.name, today()) : null
  const copied = request ?? withInstruction(text, lang, sheet)
  const names = [...new Set(members.filter((name) => copied.includes(name)))]
  if (text === '')
    return <Dialog help="polishing" title={words.copyTitle} description={words.empty} onClose={onClose} />
  return (
    <Dialog
      help="polishing"
      className="stack"
      size="large"
      title={words.copyTitle}
      description={words.copyIntro}
      isDone={isCopied}
      status={
        <Button variant="quiet" onClick={onPaste}>
          {words.pasteTitle}
        </Button>
      }
      action={
        sources !== undefined && (
          <CopyButton variant="primary" text={copied} onCopied={() => setCopied(true)} />
        )
      }
      onClose={onClose}
    >
      {(sections.length > 0 || sources) && (
        <SelectField
          label={words.part}
          options={[
            { value: WHOLE, label: words.whole },
            ...(sources ? [{ value: REQUEST, label: words.request }] : []),
            ...sections.map(({ heading, level }, value) => ({
              value,
              label: '\u3000'.repeat(level - top) + heading,
              lang,
            })),
          ]}
          value={chosen}
          onChange={setChosen}
        />
      )}
      <TextArea label={words.preview} readOnly rows={8} lang={lang} value={copied} />
      <p role="status">
        {request
          ? words.withAssistant
          : words.copies(section?.heading ?? null, text.replace(/\s/gu, '').length)}
        {!request && sheet.length > 0 && words.sheet}
        {names.length > 0 && words.names(names)}
      </p>
      {isMissing && <p className="warning-note">{words.noReports}</p>}
      <p className="hint">{words.privacy}</p>
    </Dialog>
  )
}
