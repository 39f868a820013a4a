/** Runs in the page in place of client/main.tsx, and lets tests mount and unmount the app without a page load. */
import { createRoot, type Root } from 'react-dom/client'
import { App } from '../../../client/pages/App.tsx'
import { type Language, setLanguage } from '../../../client/i18n/language.ts'
import { tolerateTranslators } from '../../../client/lib/translators.ts'

tolerateTranslators()
const container = document.querySelector('#root') ?? document.body
let root: Root | undefined

const harness = {
  mount(path: string, language: Language): void {
    history.replaceState(null, '', path)
    setLanguage(language)
    // An error that the app's error boundary catches also fails the test.
    root = createRoot(container, { onCaughtError: (error) => reportError(error) })
    root.render(<App />)
  },

  unmount(): void {
    root?.unmount()
    getSelection()?.removeAllRanges()
    scrollTo(0, 0)
  },

  async clearStorage(): Promise<void> {
    localStorage.clear()
    sessionStorage.clear()
    // Later requests to open a database queue behind its deletion.
    for (const { name = '' } of await indexedDB.databases()) indexedDB.deleteDatabase(name)
  },

  pasteReader: () => import('./pasteReader.ts'),
}

declare global {
  interface Window {
    harness: typeof harness
  }
}

window.harness = harness
