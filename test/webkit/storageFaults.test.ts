import { describe, expect } from 'vitest'
import { breakStorage } from '../harness/storageFault.ts'
import { type Office, type StoryBrowser, testStorageFaults } from '../harness/storageStories.ts'
import { hasWebKit, INSECURE_HOST, startWebKit } from './driver.ts'
import { assetsAt, expectConflictShown, join } from './member.ts'
import type { WebKitWindow } from './window.ts'

async function signIn({
  chair,
  plan,
  origin,
}: Office): Promise<StoryBrowser & { window: () => WebKitWindow }> {
  const webKit = await startWebKit()
  let window = await join(webKit, (await chair.invite('member', plan)).link)
  return {
    window: () => window,
    async visit(fault) {
      await window.quit()
      window = webKit.start()
      if (fault !== undefined) await window.addInitScript(breakStorage, fault)
      await window.goto(`${origin}/plan/${plan}`)
    },
    leave: () => window.quit(),
    cached: () => webKit.cached(assetsAt(origin)),
    evaluate: (work) => window.evaluate(work),
    says: (status) => expect.poll(() => window.text('.save-chip')).toMatch(status),
    replace: (prefix, text, replacement) =>
      window.typeAfter(prefix + text, '\b'.repeat(text.length) + replacement),
    warns: (words) => window.shows('[role=alert]', words),
    press: (button) => window.click('button', button),
    showsConflict: () => expectConflictShown(window),
  }
}

describe.skipIf(!hasWebKit)('WebKit', () =>
  testStorageFaults({
    host: INSECURE_HOST,
    signIn,
    midSession: [
      {
        name: 'writes abort',
        strike: ({ window }) => window().evaluate(breakStorage, 'aborted writes' as const),
        isLasting: true,
      },
      {
        name: 'the storage process ends',
        strike: async ({ window }) => window().browser.killNetworkProcess(),
        isLasting: false,
      },
      {
        name: 'the databases are force-closed and cleared',
        strike: ({ window }) => window().browser.send('clearDatabases'),
        isLasting: false,
      },
    ],
  }),
)
