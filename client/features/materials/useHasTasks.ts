import { useEffect, useState } from 'react'
import type * as Y from 'yjs'
import { hasTasks } from '#shared/documents/papers/hasTasks.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'

/** Reading a long plan at each of a colleague's keys would slow the page. */
const DELAY_MS = 300

function read(doc: Y.Doc): boolean {
  const { front, blocks } = blocksOfDoc(doc)
  return hasTasks(doc, readPlan(front, blocks))
}

export function useHasTasks(doc: Y.Doc): boolean {
  const [has, setHas] = useState(() => read(doc))
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const update = (): void => {
      clearTimeout(timer)
      timer = setTimeout(() => setHas(read(doc)), DELAY_MS)
    }
    update()
    doc.on('update', update)
    return () => {
      clearTimeout(timer)
      doc.off('update', update)
    }
  }, [doc])
  return has
}
