import type { Dialog, Page, Request } from 'playwright-core'
import { expect, onTestFinished } from 'vitest'
import * as Y from 'yjs'
import { BODY } from '#shared/text/schema.ts'
import { BAD_ADDRESSES, PAYLOADS } from '../fixtures/xss.ts'

export const badAddress = (index: number): string => BAD_ADDRESSES[index % BAD_ADDRESSES.length] ?? ''

/** Appends blocks that no editor writes: each has a payload as its text, link and attributes. */
export function appendPayloads(doc: Y.Doc): void {
  const blocks = PAYLOADS.map((payload, index) => {
    const address = badAddress(index)
    const text = new Y.XmlText()
    text.insert(0, payload, { link: { href: address, target: '_self', onclick: payload, class: payload } })
    const block = new Y.XmlElement(payload.length % 2 === 0 ? 'goal' : 'monthlyItem')
    for (const name of ['id', 'number', 'fix', 'onclick', 'style', 'monthHeading'])
      block.setAttribute(name, payload)
    block.setAttribute('src', address)
    block.setAttribute('months', '3')
    block.insert(0, [text])
    return block
  })
  doc.getXmlFragment(BODY).push(blocks)
}

/** Runs in the page: the payloads' elements, handlers and addresses that are in the document. */
async function livePayloads(): Promise<string[]> {
  // Whatever a payload triggered has run after two frames.
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))
  const found: string[] = '__ran' in window ? ['ran'] : []
  for (const element of document.body.querySelectorAll(
    'iframe, object, embed, portal, meta, base, form[action], marquee, .tiptap :is(img:not(.ProseMirror-separator), style, video, audio, input, math)',
  ))
    found.push(element.outerHTML.slice(0, 80))
  for (const element of document.body.querySelectorAll('*'))
    for (const { name, value } of element.attributes) {
      const isAddress = /^(?:href|src|action|formaction|xlink:href)$/u.test(name)
      if (name.startsWith('on') || (isAddress && /^(?!$|https?:|mailto:|tel:|[/#.])/iu.test(value)))
        found.push(`${name}=${value.slice(0, 60)}`)
    }
  return found
}

/** Records what a payload could cause in this document, until the test ends. `ignored` events are allowed. */
export async function watchForXss(page: Page) {
  const events: string[] = []
  const { origin } = new URL(page.url())
  const listeners = {
    dialog: (dialog: Dialog) => {
      events.push(`dialog ${dialog.message()}`)
      void dialog.dismiss()
    },
    popup: (popup: Page) => events.push(`popup ${popup.url()}`),
    pageerror: (error: Error) => events.push(`error ${error.message}`),
    request: (request: Request) => {
      const url = request.url()
      if (!/^(?:blob|data):/u.test(url) && !url.startsWith(origin)) events.push(`request ${url}`)
    },
  }
  page.on('dialog', listeners.dialog).on('popup', listeners.popup)
  page.on('pageerror', listeners.pageerror).on('request', listeners.request)
  onTestFinished(() => {
    page.off('dialog', listeners.dialog).off('popup', listeners.popup)
    page.off('pageerror', listeners.pageerror).off('request', listeners.request)
  })
  const blocked = await page.evaluateHandle(() => {
    const violations: string[] = []
    addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sample }) =>
      violations.push(`blocked ${violatedDirective} ${blockedURI} ${sample}`),
    )
    return violations
  })
  return {
    expectNothingRan: async (ignored?: RegExp): Promise<void> => {
      expect(await page.evaluate(livePayloads)).toEqual([])
      expect([...events, ...(await blocked.jsonValue())].filter((one) => !ignored?.test(one))).toEqual([])
    },
  }
}
