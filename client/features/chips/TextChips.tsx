import type { Editor } from '@tiptap/core'
import { type ReactNode, useEffect, useMemo, useSyncExternalStore } from 'react'
import { colourOf } from '#shared/wire/personColour.ts'
import { showChips } from '../../editor/readings/typedPlan.ts'
import { useLanguage } from '../../i18n/language.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { useMemberNames } from '../../ui/useNames.ts'
import { FieldTools } from '../fieldEditor/FieldTools.tsx'
import { createChipSource } from './chipSource.ts'
import { ChipTools } from './ChipTools.tsx'
import { LineOffer } from './LineOffer.tsx'
import { usePointedLine } from './usePointedLine.ts'
import './chips.css'

type Props = { editor: Editor; journal: Journal; editable: boolean }

/** Shows each row of the text beside its line, and lets a writer change it there. */
export function TextChips({ editor, journal, editable }: Props): ReactNode {
  const language = useLanguage()
  const members = useMemberNames(journal, editable)
  const names = useSyncExternalStore(journal.names.subscribe, journal.names.get)
  const ids = new Map([...names].map(([id, name]) => [name, id]))
  // A string, so that names that are fetched again redraw nothing.
  const people = JSON.stringify(
    members.map((name) => {
      const id = ids.get(name)
      return [name, id === undefined ? '' : colourOf(id)]
    }),
  )
  const chipsOf = useMemo(
    () =>
      createChipSource({
        colours: new Map(JSON.parse(people) as [string, string][]),
        asks: editable,
        language,
      }),
    [people, editable, language],
  )
  useEffect(() => {
    if (!editor.isDestroyed) showChips(editor.view, chipsOf)
  }, [editor, chipsOf])
  usePointedLine(editor)
  if (!editable) return null
  return (
    <>
      <FieldTools editor={editor} />
      <LineOffer editor={editor} />
      <ChipTools {...{ editor, journal, members, chipsOf }} />
    </>
  )
}
