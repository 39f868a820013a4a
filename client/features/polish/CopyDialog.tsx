import { useState } from 'react'
import { sheetFor } from '#shared/documents/polish/check.ts'
import { sectionsOf, withInstruction, writeLines } from '#shared/documents/polish/copy.ts'
import { planLines } from '#shared/documents/review/planLines.ts'
import { langOfBlocks } from '#shared/plan/lang.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { TextArea } from '../../ui/Field.tsx'
import { SelectField } from '../../ui/Select.tsx'
import { useMemberNames } from '../../ui/useNames.ts'
import { polishWords } from './messages.ts'
import { useEntered } from './useEntered.ts'

type Props = { session: PlanSession; onPaste: () => void; onClose: () => void }

const WHOLE = -1

export default function CopyDialog({ session, onPaste, onClose }: Props) {
  const words = useMessages(polishWords)
  const [lines] = useState(() => planLines(session.doc))
  const [lang] = useState(() => langOfBlocks(blocksOfDoc(session.doc).blocks))
  const [chosen, setChosen] = useState(WHOLE)
  const [isCopied, setCopied] = useState(false)
  const members = useMemberNames(session.journal, true)
  const { entered, isMissing } = useEntered(session)
  const all = sectionsOf(lines)
  const top = Math.min(...all.map(({ level }) => level))
  const sections = all.filter(({ level }) => level <= top + 1)
  const section = sections[chosen]
  const text = writeLines(lines.printed.slice(section?.from, section?.to))
  const sheet = entered ? (section ? sheetFor(text, entered) : entered.sheet) : []
  const copied = withInstruction(text, lang, sheet)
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
        isCopied && (
          <Button variant="quiet" onClick={onPaste}>
            {words.pasteTitle}
          </Button>
        )
      }
      action={
        entered !== undefined && (
          <CopyButton variant="primary" text={copied} onCopied={() => setCopied(true)} />
        )
      }
      onClose={onClose}
    >
      {sections.length > 0 && (
        <SelectField
          label={words.part}
          options={[
            { value: WHOLE, label: words.whole },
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
        {words.copies(section?.heading ?? null, text.replace(/\s/gu, '').length)}
        {sheet.length > 0 && words.sheet}
        {names.length > 0 && words.names(names)}
      </p>
      {isMissing && <p className="warning-note">{words.noReports}</p>}
      <p className="hint">{words.privacy}</p>
    </Dialog>
  )
}
