/** What members do. */
import { MAX_TABS } from '../browser/device.ts'
import { offerOf } from '../checks/offers.ts'
import {
  appendWord,
  deleteWord,
  figureIn,
  PARAGRAPHS,
  replaceDigit,
  textOf,
  wordsIn,
} from '../world/planText.ts'
import { viewOf } from '../world/view.ts'
import type { Action } from './step.ts'
import { ANCHOR } from '../../harness/testApp.ts'

export const ACTORS = {
  open: ({ device, tab }) => {
    if (tab?.visit === null) {
      tab.openPlan()
      return `${tab.name} opens the plan again.`
    }
    return device.tabs.length < MAX_TABS ? `${device.openTab().name} opens the plan.` : null
  },

  type: ({ world, ledger, device, tab }) => {
    if (!tab?.editable || tab.visit === null) return null
    const own = world.devices.indexOf(device)
    const paragraph = 1 + (world.random.chance(0.6) ? own : world.random.below(PARAGRAPHS - 1))
    const word = ledger.newWord()
    ledger.add('word', word, tab.visit)
    appendWord(tab.editable.doc, paragraph, word)
    return `${tab.name} types ${word} in paragraph ${paragraph + 1}.`
  },

  /** Anybody's word, but for the owners that the program has written. */
  'delete a word': ({ world, ledger, tab }) => {
    if (!tab?.editable || tab.visit === null) return null
    const { doc } = tab.editable
    const words = textOf(doc).split('\n').slice(1).flatMap(wordsIn)
    if (words.length === 0) return null
    const word = world.random.pick(words)
    ledger.addDeletion(word, tab.visit)
    deleteWord(doc, word)
    return `${tab.name} deletes ${word}.`
  },

  'change the figure': ({ ledger, tab }) => {
    if (!tab?.editable || tab.visit === null) return null
    const { doc } = tab.editable
    // The places take turns, because a plain merge blends two figures only if their edits do not overlap.
    const place = ledger.typedFigures.size % 2
    const digit = ledger.unusedDigits[place]?.shift()
    if (digit === undefined) return null
    const before = figureIn(textOf(doc))
    const after = Array.from(before).with(place, digit).join('')
    ledger.release([before])
    ledger.add('figure', after, tab.visit)
    replaceDigit(doc, place, digit)
    return `${tab.name} changes ${before} to ${after}.`
  },

  /** Gives the front matter a second writer. */
  'ask for an annex': ({ tab }) => {
    const front = tab?.editable?.front
    if (!tab || !front || front.has('fields')) return null
    front.set('fields', 'annex')
    return `${tab.name} puts the fields into an annex.`
  },

  comment: ({ ledger, tab }) => {
    if (!tab?.session || tab.visit === null) return null
    const text = ledger.newWord()
    const entry = ledger.add('comment', text, tab.visit)
    entry.event = tab.session.journal.propose({ kind: 'comment', anchor: ANCHOR, text })
    return `${tab.name} comments ${text}.`
  },

  /** Only in a device's single tab: another one may be sending the comment in that very moment. */
  'erase a comment': ({ ledger, device, tab }) => {
    const entry = ledger.entries.findLast(({ kind, visit }) => kind === 'comment' && visit === tab?.visit)
    if (!tab?.session || entry?.event === undefined || device.tabs.length > 1) return null
    ledger.release([entry.mark])
    ledger.erased.push(entry)
    tab.session.journal.erase(entry.event)
    return `${tab.name} erases the comment ${entry.mark}.`
  },

  /** What the text had in that place is given up knowingly. */
  'accept an offer': ({ world, ledger, tab }) => {
    const session = tab?.editable
    if (!session) return null
    const offers = [
      ...session.conflicts
        .get()
        .map((one) => ({ ...one, accept: () => session.decideConflict(one.id, 'ours') })),
      ...session.setAsideEdits
        .get()
        .flatMap(({ id, edits }) =>
          edits.map((one) => ({ ...one, accept: () => session.applySetAside(id, one.key) })),
        ),
    ]
    if (offers.length === 0) return null
    const offer = world.random.pick(offers)
    const { ours, theirs } = offer
    const before = viewOf(session.doc)
    ledger.releaseOffers([offerOf(offer)])
    ledger.release([...wordsIn(ours + theirs), ...theirs.split(/\D/u)])
    void offer.accept().then(() => {
      const after = viewOf(session.doc)
      ledger.history.choose(before, after)
      ledger.releaseChanges(before, after)
    })
    return `${tab.name} accepts the offer of "${ours}" for "${theirs}".`
  },

  'discard what was set aside': ({ ledger, tab }) => {
    const [work] = tab?.session?.setAsideEdits.get() ?? []
    if (!tab?.session || work === undefined || work.edits.length === 0) return null
    const words = work.edits.map(({ ours }) => ours).join(' ')
    ledger.releaseOffers(work.edits.map(offerOf), tab.device)
    void tab.session.dropSetAside(work.id)
    return `${tab.name} discards "${words}", which was set aside.`
  },

  'work without storage': ({ tab }) => {
    const visit = tab?.visit
    if (!visit?.tab.isBlocked) return null
    visit.isInMemory = true
    visit.plan.workWithoutStorage()
    return `${visit.tab.name} chooses to work without storage.`
  },

  'close the plan': ({ tab }) => {
    if (!tab?.visit) return null
    tab.closePlan()
    return `${tab.name} leaves the plan for another page.`
  },

  'close the tab': ({ tab }) => {
    tab?.end(true)
    return tab ? `${tab.name} is closed.` : null
  },

  'kill the tab': ({ tab }) => {
    tab?.end(false)
    return tab ? `${tab.name} is killed.` : null
  },

  'quit the browser': ({ device }) => {
    if (device.tabs.length === 0) return null
    for (const tab of device.tabs) tab.end(true)
    return `${device.name} quits the browser.`
  },
} satisfies Record<string, Action>
