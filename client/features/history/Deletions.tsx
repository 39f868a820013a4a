import type { Editor } from '@tiptap/core'
import { type ReactNode, useState } from 'react'
import { MAX_QUERY_LENGTH } from '#shared/record/search/hits.ts'
import { type DeletedPassage, type Deletion, MAX_DELETIONS, type VersionRow } from '#shared/wire/history.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Field } from '../../ui/Field.tsx'
import { Form } from '../../ui/Form.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useTask } from '../../ui/useTask.ts'
import { authorWords } from './authorMessages.ts'
import { DeletionEntry } from './DeletionEntry.tsx'
import { deletionWords } from './deletionMessages.ts'
import { fetchDeletions, restoreDeletions } from './deletions.ts'
import { POLLING } from './versions.ts'

/** Few at first, so that the versions below stay in reach. */
const FIRST_COUNT = 3
const GROWTH = 5

type DeletionsProps = {
  session: PlanSession
  /** Null if the text is read-only. */
  editor: Editor | null
  now: number
  /** Reports a restore. Its button is gone by then. */
  onDone: (message: string) => void
  onChoose: (row: VersionRow) => void
}

/** 删去的内容: the latest deletions, a search in all of them, and buttons that restore their passages. */
export function Deletions({ session, editor, now, onDone, onChoose }: DeletionsProps): ReactNode {
  const words = useMessages(deletionWords)
  const { outcomes } = useMessages(authorWords)
  const common = useMessages(commonWords)
  const [typed, setTyped] = useState('')
  const [{ query, count }, setWanted] = useState({ query: '', count: FIRST_COUNT })
  const { data, error, isLoading, mutate } = useServerData(
    `deletions ${count} ${query}`,
    // One more shows whether there are earlier ones.
    () => fetchDeletions(session, { query, limit: Math.min(count + 1, MAX_DELETIONS) }),
    { ...POLLING, keepPreviousData: true },
  )
  const task = useTask()

  const restore = async (
    target: Editor,
    { seq }: Deletion,
    chosen: readonly DeletedPassage[],
  ): Promise<void> => {
    // A colleague may have restored them since the list was loaded.
    const latest = await fetchDeletions(session, { seq, limit: 1 })
    const isChosen = ({ index, from }: DeletedPassage): boolean =>
      chosen.some((one) => one.index === index && one.from === from)
    const open = latest
      .map((deletion) => ({ ...deletion, passages: deletion.passages.filter(isChosen) }))
      .filter(({ passages }) => passages.length > 0)
    if (open.length > 0) await restoreDeletions(session, target, open)
    onDone(open.length > 0 ? outcomes.restored : words.isBack)
    await mutate()
  }
  const search = (text: string): void => setWanted({ query: text.trim(), count: FIRST_COUNT })

  return (
    <section className="stack gap-2 history-deletions" aria-label={words.title}>
      <h2 className="soft">{words.title}</h2>
      {(query !== '' || Boolean(data?.length)) && (
        <Form role="search" className="row gap-1" onSubmit={() => search(typed)}>
          <Field
            type="search"
            label={words.search}
            value={typed}
            maxLength={MAX_QUERY_LENGTH}
            onChange={(text) => {
              setTyped(text)
              if (text === '') search(text)
            }}
          />
          <Button type="submit">{words.find}</Button>
        </Form>
      )}
      <ErrorNote error={task.error ?? error} />
      {data?.length === 0 && !isLoading && <p className="soft">{query ? words.noMatch : words.none}</p>}
      {data !== undefined && data.length > 0 && (
        <ul className="list box divided" aria-busy={isLoading || task.isRunning}>
          {data.slice(0, count).map((deletion) => {
            const { seq, author, at } = deletion
            return (
              <DeletionEntry
                key={seq}
                deletion={deletion}
                now={now}
                onRestore={editor && ((chosen) => task.run(() => restore(editor, deletion, chosen)))}
                onShowText={() => onChoose({ seq, kind: 'deletion', name: null, author, writers: [], at })}
              />
            )
          })}
        </ul>
      )}
      {isLoading && <p className="soft">{common.loading}</p>}
      {data !== undefined && data.length > count && (
        <Button small onClick={() => setWanted({ query, count: count * GROWTH })}>
          {words.earlier}
        </Button>
      )}
    </section>
  )
}
