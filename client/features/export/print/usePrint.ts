import { useEffect, useRef } from 'react'
import type { FileHash } from '#shared/plan/files/file.ts'
import type { Masthead } from '#shared/plan/blocks/masthead.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { imageFiles } from '#shared/reading/render/walk.ts'
import type { PlanSession } from '../../../sync/planSession.ts'
import { watchFileUrl } from '../../../ui/files/watchFileUrl.ts'
import { frozenSource, loadFrozenSource } from '../frozenCopy.ts'
import { handleBrowserPrint, printPlan } from './printPlan.ts'

type PrintParts = { load: () => Promise<void>; release: () => void }

/** Holds the frozen copy and the images, which the browser's print cannot wait for. */
function printParts(session: PlanSession): PrintParts {
  const images = new Map<FileHash, Promise<void>>()
  const stops: (() => void)[] = []
  let isReleased = false
  const loadImage = (hash: FileHash): Promise<void> =>
    new Promise((resolve) => {
      const image = new Image()
      const onUrl = (url: string | null): void => {
        if (url === null) return resolve()
        image.src = url
        image.decode().then(resolve, () => resolve())
      }
      stops.push(watchFileUrl(session.files, hash, onUrl))
    })
  return {
    async load() {
      // Without the frozen copy, this device's text is printed, and its title says that it is a draft.
      const { frozen } = await loadFrozenSource(session).catch(() => frozenSource(session))
      if (isReleased) return
      for (const hash of imageFiles((frozen?.document ?? renderDocument(session.doc)).blocks))
        if (!images.has(hash)) images.set(hash, loadImage(hash))
      await Promise.all(images.values())
    },
    release() {
      isReleased = true
      for (const stop of stops) stop()
    },
  }
}

/** Prints the plan from a page that does not show it, by the returned function and by Ctrl+P. */
export function usePrint(session: PlanSession): (masthead: Masthead) => Promise<void> {
  const current = useRef<PrintParts>(null)
  useEffect(() => {
    const parts = printParts(session)
    current.current = parts
    void parts.load()
    const stopHandling = handleBrowserPrint(session.doc, () => frozenSource(session))
    return () => {
      stopHandling()
      parts.release()
    }
  }, [session])
  return async (masthead) => {
    await current.current?.load()
    printPlan(session.doc, masthead, frozenSource(session))
  }
}
