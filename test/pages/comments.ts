import type { Locator, Page } from 'playwright-core'
import { choose } from './controls.ts'
import { Editor } from './editor.ts'
import type { Name } from './region.ts'
import { Screen } from './screen.ts'
import { Shell } from './shell.ts'

export class Thread extends Screen {
  readonly quote = this.root.locator('.thread-quote')
  readonly replyToggle = this.root.getByRole('button', { name: '回复', exact: true })
  readonly replyBox = this.root.getByRole('textbox', { name: '回复' })
  readonly reasonBox = this.root.getByRole('textbox', { name: '理由' })
  readonly editBox = this.field('编辑意见')
  /** The deleted and inserted words of a suggestion. */
  readonly changes = this.root.locator('del, ins')
  readonly pending = this.text('待同步')

  async reply(text: string): Promise<void> {
    await this.replyToggle.click()
    await this.replyBox.fill(text)
    await this.click('发表回复')
  }

  decide(decision: '采纳' | '部分采纳' | '不采纳'): Promise<void> {
    return this.button(decision, { exact: true }).click()
  }

  /** Gives the reason that a decision asks for. */
  async answer(reason: string): Promise<void> {
    await this.field('理由').fill(reason)
    await this.button('答复', { exact: true }).click()
  }
}

/** The comments, in their list or else beside the text, and what they mark in the text. */
export class CommentsPanel extends Screen {
  readonly threads = this.root.locator('.thread')
  readonly activeThread = new Thread(this.root.locator('.thread[data-active=true]'))
  readonly draft = this.field('您的意见')
  readonly form = new Screen(this.root.locator('.comments-new'))
  readonly draftQuote = this.form.root.locator('.thread-quote')
  /** What the new comment is about. */
  readonly draftPart = this.field('针对哪一部分').and(this.root.getByRole('combobox'))
  readonly orphans = this.root.getByRole('heading', { name: '原文已删除' })
  readonly refused = new Screen(this.root.locator('.comments-refused'))
  /** Above every tab. */
  readonly refusedNotice = new Screen(this.page.locator('.plan-notices'))
  readonly marks = this.page.locator('.comment-mark')
  readonly activeMarks = this.page.locator('.comment-active')
  /** The words of unsent comments. */
  readonly draftMarks = this.page.locator('.comment-new')
  readonly sectionButtons = this.page.locator('.section-button:first-child')

  constructor(page: Page) {
    super(page.locator('.plan-panel:not([hidden]), .comments-beside'))
  }

  /** Opens the list. */
  open(): Promise<void> {
    return new Shell(this.page).openPanel(/意见|意見|Comments/u)
  }

  /** An item of the panel's menu. */
  async useTool(name: Name): Promise<void> {
    await this.click('更多意见选项')
    await this.pickFromMenu(name)
  }

  thread(text: Name = ''): Thread {
    return new Thread(this.threads.filter({ hasText: text }))
  }

  /** The groups' headings, each followed by its threads' first remarks, and by ✎ for the form. */
  listing(): Promise<string[]> {
    return this.root
      .locator('.thread-group, .thread > .remark > p:last-of-type, .comments-new')
      .evaluateAll((all) => all.map((one) => (one.matches('.comments-new') ? '✎' : one.textContent)))
  }

  /** The count, or else the button, beside the heading with this number and text, or beside the title for 全文. */
  sectionButton(heading: string): Locator {
    return this.sectionButtons.and(this.page.getByLabel(`“${heading}”`))
  }

  cardOf(id: string): Locator {
    return this.threads.and(this.page.locator(`[data-thread="${id}"]`))
  }

  markOf(id: string): Locator {
    return this.marks.and(this.page.locator(`[data-thread="${id}"]`))
  }

  /** The suggested words, shown in the text. */
  suggested(words: string): Locator {
    return this.page.locator(`.suggestion-added[data-words="${words}"]`)
  }

  mention(name: string): Locator {
    return this.page.getByRole('option', { name })
  }

  /** Selects the words with the mouse and starts a comment on them. */
  async start(words: string): Promise<void> {
    await this.dragOver(words)
    await this.startOnSelection()
  }

  startOnSelection(): Promise<void> {
    return this.page.locator('.comment-button').click()
  }

  /** Starts a comment on the section with this label, or else on the one with the cursor. */
  async startOnSection(label?: string): Promise<void> {
    await this.click(/^提意[见見]$/u)
    if (label !== undefined) await choose(this.field('针对哪一部分'), label)
  }

  async post(text: string): Promise<void> {
    await this.draft.fill(text)
    await this.click('发表')
  }

  async add(words: string, text: string): Promise<void> {
    await this.start(words)
    await this.post(text)
  }

  async suggest(words: string, replacement: string): Promise<void> {
    await this.start(words)
    await this.field('建议修改文字').check()
    await this.field('改为').fill(replacement)
    await this.click('发表')
  }

  async dragOver(words: string): Promise<void> {
    // The page's last step of loading would end the drag.
    await new Shell(this.page).controls.waitFor({ state: 'attached' })
    const block = new Editor(this.page).block(words)
    await block.scrollIntoViewIfNeeded()
    const { left, right, middle } = await block.evaluate((element, wanted) => {
      // Marks may split the words over several text nodes.
      const start = element.textContent.indexOf(wanted)
      if (start < 0) throw new Error(`not in the block: ${wanted}`)
      const end = start + wanted.length
      const range = document.createRange()
      const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
      for (let node = walker.nextNode(), at = 0; node !== null && at < end; node = walker.nextNode()) {
        if (at <= start) range.setStart(node, Math.min(start - at, node.textContent?.length ?? 0))
        range.setEnd(node, Math.min(end - at, node.textContent?.length ?? 0))
        at += node.textContent?.length ?? 0
      }
      const box = range.getBoundingClientRect()
      return { left: box.left, right: box.right, middle: box.top + box.height / 2 }
    }, words)
    const { mouse } = this.page
    await mouse.move(left + 1, middle)
    await mouse.down()
    await mouse.move(right - 1, middle, { steps: 3 })
    await mouse.up()
  }
}
