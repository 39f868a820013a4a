import { Ellipsis } from 'lucide-react'
import { useState } from 'react'
import { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import { mayReport } from '#shared/record/progress.ts'
import { listWords } from '../progress/list/messages.ts'
import { DigestDialog } from '../progress/page/DigestDialog.tsx'
import type { ViewProps } from '../progress/report/target.ts'
import { useWords } from '../progress/useWords.ts'
import { summaryWords } from '../summary/messages.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { navigate } from '../../../lib/router.ts'
import { Button } from '../../../ui/Button.tsx'
import { Menu, MenuItem, MenuSeparator } from '../../../ui/Menu.tsx'
import { useMe } from '../../../ui/useMe.ts'

type Props = ViewProps & {
  onReports: () => void
  onAddGoal: () => void
  onSummary: (kind: SummaryKind) => void
}

/** What can be made from the reports. Unlike the stage bar, it opens on a device that lacks the text. */
export function PageMenu({ view, onReports, onAddGoal, onSummary }: Props) {
  const me = useMe()
  const { words, terms } = useWords()
  const [showsDigest, setShowsDigest] = useState(false)
  const { write } = useMessages(summaryWords)
  const { yearView } = useMessages(commonWords)
  const { addGoal } = useMessages(listWords)
  const { progress, stage } = view
  return (
    <>
      <Menu
        trigger={
          <Button variant="icon" aria-label={words.pageMenu} title={words.pageMenu}>
            <Ellipsis size={18} aria-hidden />
          </Button>
        }
      >
        <MenuItem onClick={() => navigate(`/plan/${progress.baseline.current}/year`)}>{yearView}</MenuItem>
        <MenuItem onClick={onReports}>{terms.sheet.reports}</MenuItem>
        <MenuItem onClick={() => setShowsDigest(true)}>{words.digest}</MenuItem>
        <MenuItem
          onClick={() => navigate(`/plan/${progress.baseline.current}/materials`, { state: 'file progress' })}
        >
          {words.excel}
        </MenuItem>
        {!view.isVoid && mayReport(me.role, stage) && (
          <>
            <MenuSeparator />
            <MenuItem onClick={onAddGoal}>{addGoal}</MenuItem>
            {SummaryKind.options.map((kind) => (
              <MenuItem key={kind} onClick={() => onSummary(kind)}>
                {write[kind]}
              </MenuItem>
            ))}
          </>
        )}
      </Menu>
      {showsDigest && <DigestDialog view={view} onClose={() => setShowsDigest(false)} />}
    </>
  )
}
