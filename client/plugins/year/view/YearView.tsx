import { type ReactNode, useMemo, useState } from 'react'
import type { PossibleOwner } from '#shared/plugins/year/progress/owners.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import { themeFinder } from '#shared/plugins/year/progress/themes.ts'
import type { Stage } from '#shared/record/roles.ts'
import { yearEntriesOf, type YearEntry, filterEntries, ownerKey } from '#shared/plugins/year/view/entries.ts'
import { layOutYear } from '#shared/plugins/year/view/layout.ts'
import { today } from '../../../lib/dates.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { yearWords } from './messages.ts'
import { dotted } from '../progress/useWords.ts'
import { lazyDialog } from '../../../ui/lazyDialog.tsx'
import { isInAppBrowser } from '../../../lib/saveAsFile.ts'
import { useTabTitle } from '../../../ui/useTabTitle.ts'
import { useMe } from '../../../ui/useMe.ts'
import { Button } from '../../../ui/Button.tsx'
import { SelectField } from '../../../ui/Select.tsx'
import type { Section } from '#shared/plan/plan.ts'
import type { Display } from './EntryList.tsx'
import { PrintSheet } from './PrintSheet.tsx'
import { YearGrid } from './YearGrid.tsx'

const MAX_HEADING = 40

/** Labels by filter value. A linked owner has their name from the roster. */
function ownerOptions(
  entries: readonly YearEntry[],
  roster: readonly PossibleOwner[],
): Record<string, string> {
  const names = new Map<string | null, string>(roster.map(({ id, name }) => [id, name]))
  const options = new Map<string, string>()
  for (const { owners } of entries)
    for (const owner of owners) options.set(ownerKey(owner), names.get(owner.user) ?? owner.name)
  return Object.fromEntries([...options].sort(([, a], [, b]) => a.localeCompare(b, 'zh')))
}

/** The sections that contain an entry, indented by level. */
function sectionOptions(entries: readonly YearEntry[], sections: readonly Section[]): Record<string, string> {
  const themeOf = themeFinder(sections)
  const used = new Set(entries.flatMap(({ section }) => themeOf(section).theme))
  return Object.fromEntries(
    sections
      .filter((section) => used.has(section))
      .map(({ block, level, heading }) => [
        block,
        '\u3000'.repeat(level - 1) + heading.slice(0, MAX_HEADING),
      ]),
  )
}

const SubscribeDialog = lazyDialog(() => import('./SubscribeDialog.tsx'))

/** Entries per list before 还有 N 项, which bounds the cost of a render. */
const SCREEN_LIMIT = 10

type Props = Pick<Display, 'isTracked' | 'onOpen'> & {
  progress: Progress
  roster: readonly PossibleOwner[]
  /** Only printed: on screen, the stage bar shows it. */
  stage: Stage
  subtitle: string
  children?: ReactNode
}

export function YearView({ progress, roster, stage, subtitle, isTracked, onOpen, children }: Props) {
  const me = useMe()
  const words = useMessages(yearWords)
  const common = useMessages(commonWords)
  const { user } = me
  const { sections, span, root } = progress.baseline
  const title = progress.baseline.title ?? common.untitled
  useTabTitle(dotted(common.yearView, title))
  const [filter, setFilter] = useState({ owner: '', section: '' })
  const [isSubscribing, setSubscribing] = useState(false)
  const [showsPrintHint, setShowsPrintHint] = useState(false)

  const entries = useMemo(() => yearEntriesOf(progress), [progress])
  const owners = useMemo(
    () => ({ [user.id]: user.name, ...ownerOptions(entries, roster) }),
    [entries, roster, user],
  )
  const headings = useMemo(() => sectionOptions(entries, sections), [entries, sections])
  // An edit may have removed the selected owner or section.
  const owner = filter.owner in owners ? filter.owner : ''
  const section = filter.section in headings ? filter.section : ''
  const shown = useMemo(
    () => filterEntries(entries, sections, { owner, section }),
    [entries, sections, owner, section],
  )
  const layout = useMemo(() => layOutYear(shown, span), [shown, span])

  const isMine = owner === user.id
  const noMatch = isMine ? words.noneMine : words.noMatch
  const display = {
    isTracked,
    onOpen,
    today: today(),
    hasFestivals: progress.baseline.lang !== 'en',
    limit: SCREEN_LIMIT,
  }
  const startPrint = (): void => {
    setShowsPrintHint(isInAppBrowser())
    print()
  }
  return (
    <>
      <div className="filters year-toolbar">
        <SelectField
          label={words.owner}
          options={{ '': words.all, ...owners }}
          value={owner}
          onChange={(next) => setFilter({ owner: next, section })}
        />
        <SelectField
          label={words.section}
          options={{ '': words.all, ...headings }}
          value={section}
          onChange={(next) => setFilter({ owner, section: next })}
        />
        <Button aria-pressed={isMine} onClick={() => setFilter({ owner: isMine ? '' : user.id, section })}>
          {words.mine}
        </Button>
        <p className="soft">{subtitle}</p>
        <Button variant="quiet" onClick={() => setSubscribing(true)}>
          {words.subscribe}
        </Button>
        <Button variant="quiet" onClick={startPrint}>
          {words.print}
        </Button>
      </div>
      {children}
      <div role="status">
        {showsPrintHint && <p className="warning-note">{words.printInApp}</p>}
        {shown.length === 0 && <p className="warning-note">{entries.length === 0 ? words.empty : noMatch}</p>}
      </div>
      <YearGrid layout={layout} display={display} />
      <PrintSheet
        title={title}
        subtitle={dotted(
          common.stage[stage],
          subtitle,
          owners[owner],
          headings[section]?.trim(),
          display.today,
        )}
        layout={layout}
        display={display}
      />
      {isSubscribing && <SubscribeDialog plan={root} onClose={() => setSubscribing(false)} />}
    </>
  )
}
