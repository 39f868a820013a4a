import { useEffect, useRef, useState } from 'react'
import type * as Y from 'yjs'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'

export type SeenText = {
  fingerprint: string
  isUntitled: boolean
  /** Null until `check` finds a change. */
  change: 'unseen' | 'accepted' | null
  accept: (isAccepted: boolean) => void
  /** Whether the text is still the one that the chair has seen. */
  check: () => boolean
  /** Takes in the chair's own fix, unless a colleague's edit would slip in with it. */
  onEdited: () => void
}

const read = (doc: Y.Doc): Pick<SeenText, 'fingerprint' | 'isUntitled'> => ({
  fingerprint: freeze(doc).fingerprint,
  isUntitled: !renderDocument(doc).title?.trim(),
})

/** The chair freezes the text seen on opening the form, or accepts a later one explicitly. */
export function useSeenText(doc: Y.Doc): SeenText {
  const [{ fingerprint, isUntitled }, setSeen] = useState(() => read(doc))
  const [change, setChange] = useState<SeenText['change']>(null)
  const hasRemoteEdits = useRef(false)
  useEffect(() => {
    const note = (_update: Uint8Array, _origin: unknown, _doc: Y.Doc, { local }: Y.Transaction): void => {
      hasRemoteEdits.current ||= !local
    }
    doc.on('update', note)
    return () => doc.off('update', note)
  }, [doc])
  return {
    fingerprint,
    isUntitled,
    change,
    accept: (isAccepted) => setChange(isAccepted ? 'accepted' : 'unseen'),
    check() {
      const now = read(doc)
      hasRemoteEdits.current = false
      if (now.fingerprint === fingerprint) return true
      setSeen(now)
      setChange('unseen')
      return false
    },
    onEdited() {
      const now = read(doc)
      setSeen(hasRemoteEdits.current ? { ...now, fingerprint } : now)
    },
  }
}
