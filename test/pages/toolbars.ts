/** The editor's toolbars and menus. */
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { boxOf } from './controls.ts'
import { type Name, Region } from './region.ts'

const TOOL_MENUS: Record<string, string[]> = {
  更多格式: ['斜体', '下划线', '删除线', '突出显示', '红色文字', '上标', '下标', '清除格式'],
  段落: [
    '项目列表',
    '编号列表',
    '左对齐',
    '居中对齐',
    '右对齐',
    '两端对齐',
    '增加缩进',
    '减少缩进',
    '加宽本列',
    '缩窄本列',
    '按内容调整列宽',
  ],
  插入: ['插入图片', '插入表格', '分页符', '删除分页符', '横向页面', '红头和文号'],
  更多工具: ['标点转全角'],
}

/** The format bar above the text, and the table and phone tools beside it. */
export class Toolbar extends Region {
  readonly phone = new Region(this.page.locator('.phone-tools'))
  readonly table = new Region(this.page.getByRole('toolbar', { name: '表格工具' }))
  /** The floating toolbar of selected text. */
  readonly selection = new Region(this.page.getByRole('toolbar').filter({ hasText: /提意见|Comment/u }))

  constructor(page: Page) {
    super(page.locator('.plan-tools, .writing-tools'))
  }

  tool(name: string): Locator {
    return this.button(name, { exact: true }).first()
  }

  /** Uses a tool, also one that a wide screen keeps in a menu. */
  async use(name: string): Promise<void> {
    const menu = Object.keys(TOOL_MENUS).find((label) => TOOL_MENUS[label]?.includes(name))
    if (menu === undefined || (await this.phone.root.isVisible())) return this.tool(name).click()
    await this.tool(menu).click()
    await this.page.getByRole('menu').getByText(name, { exact: true }).click()
    await this.page.getByRole('menu').waitFor({ state: 'detached' })
  }

  async wordCount(): Promise<string> {
    const isPhone = await this.phone.root.isVisible()
    await this.tool(isPhone ? '格式' : '更多工具').click()
    const count = await this.page.locator('.word-count').innerText()
    await (isPhone ? this.tool('收起').click() : this.page.keyboard.press('Escape'))
    return count
  }

  /** Sets the paragraph style on a wide screen. */
  async setBlockStyle(name: string): Promise<void> {
    await this.root.getByRole('combobox', { name: '段落样式' }).click()
    await this.page.getByRole('option', { name }).click()
  }

  async insertImages(files: { name: string; mimeType: string; buffer: Buffer }[]): Promise<void> {
    const [chooser] = await Promise.all([this.page.waitForEvent('filechooser'), this.use('插入图片')])
    await chooser.setFiles(files)
  }

  /** What the table column at the cursor contains. */
  columnRole(): Locator {
    return this.page.getByRole('combobox', { name: '本列内容' })
  }
}

/** Adding a link to selected text, and the popover of an existing link. */
export class LinkTools extends Region {
  readonly addButton = this.button('链接', { exact: true })
  readonly opener = this.root.getByRole('link', { name: '打开' })

  constructor(page: Page) {
    super(page.locator('body'))
  }

  async submit(address: string): Promise<void> {
    await this.root.getByRole('textbox', { name: '链接地址' }).fill(address)
    await this.page.keyboard.press('Enter')
  }
}

/** The tools of the selected image. */
export class ImageTools extends Region {
  readonly size = this.page.getByRole('slider', { name: '大小' })
  readonly altText = this.page.getByLabel('替代文字')

  constructor(page: Page) {
    super(page.locator('.image-tools'))
  }

  align(name: string): Promise<void> {
    return this.button(name).click()
  }
}

export class FindBar extends Region {
  readonly query = this.field('查找内容')
  readonly replacement = this.field('替换为')
  readonly currentMatch = this.page.locator('.search-current')

  constructor(page: Page) {
    super(page.getByRole('search'))
  }

  /** Such as `1/3` or `无结果`. */
  position(): Promise<string> {
    return this.root.locator('output').innerText()
  }
}

/** The menu that `/` and the handle's plus button open. */
export class InsertMenu {
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  option(name: Name): Locator {
    return this.page.getByRole('option', { name })
  }
}

/** The handle beside the block under the pointer. */
export class BlockHandle extends Region {
  readonly grip = this.button('移动、转换或删除这一段')
  readonly plus = this.button('在下面插入')
  readonly dropIndicator = this.page.locator('.handle-drop')

  constructor(page: Page) {
    super(page.locator('.handle[data-shown=true]'))
  }

  /** Hovers over a block until the handle is beside it. */
  async showAt(block: Locator): Promise<void> {
    await block.hover()
    await expect
      .poll(async () => Math.abs((await boxOf(block)).y - (await boxOf(this.grip)).y))
      .toBeLessThan(4)
  }

  /** Drags a block to an edge of another, and keeps the mouse button down. */
  async drag(block: Locator, edge: 'above' | 'below', target: Locator): Promise<void> {
    await this.showAt(block)
    const [from, to] = [await boxOf(this.grip), await boxOf(target)]
    const { mouse } = this.page
    await mouse.move(from.x + 10, from.y + 10)
    await mouse.down()
    await mouse.move(from.x + 10, from.y + (edge === 'above' ? -20 : 40))
    await mouse.move(from.x + 10, edge === 'above' ? to.y + 4 : to.bottom - 4)
    await this.dropIndicator.waitFor()
  }
}

/** The menu of the handle and of Alt+Enter. */
export class BlockMenu extends Region {
  constructor(page: Page) {
    super(page.getByRole('menu'))
  }

  item(name: Name): Locator {
    return this.root.getByRole('menuitem', { name })
  }

  /** Moves down to the first item that matches, and presses Enter. */
  async chooseWithKeys(label: RegExp): Promise<void> {
    await this.item(label).first().waitFor()
    do await this.page.keyboard.press('ArrowDown')
    while (!label.test(await this.root.locator('[data-highlighted]').innerText()))
    await this.page.keyboard.press('Enter')
  }
}
