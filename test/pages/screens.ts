import { AccountMenu } from './account.ts'
import { Adoption } from './adoption.ts'
import { Beside } from './beside.ts'
import { CommentsPanel } from './comments.ts'
import { CommitteePage } from './committee.ts'
import { ConflictDialog, SetAsideDialog } from './conflicts.ts'
import { Consultation } from './consultation.ts'
import { Confirmation, Dialog } from './dialogs.ts'
import { Editor } from './editor.ts'
import { EntryPage } from './entry.ts'
import { FederationPage } from './federation.ts'
import { HistoryPanel } from './history.ts'
import { HomePage } from './home.ts'
import { MaterialsPage } from './materials.ts'
import { Polish } from './polish.ts'
import { ProgressPage } from './progress.ts'
import { SummaryNote } from './summary.ts'
import { PublishDialog, VerifyPage } from './publishing.ts'
import { Reuse } from './reuse.ts'
import { Screen } from './screen.ts'
import { ShareDialog } from './share.ts'
import { Shell } from './shell.ts'
import { Suggesting } from './suggesting.ts'
import { SyncStatus } from './sync.ts'
import { TokensDialog } from './tokens.ts'
import { YearPage } from './year.ts'

/** The page objects of everything but the editor and its tools, which `PlanPage` adds. */
export class Screens extends Screen {
  readonly shell = new Shell(this.page)
  readonly dialog = new Dialog(this.page)
  readonly confirmation = new Confirmation(this.page)
  readonly entry = new EntryPage(this.page)
  readonly account = new AccountMenu(this.page)
  readonly home = new HomePage(this.page)
  readonly committee = new CommitteePage(this.page)
  readonly share = new ShareDialog(this.page)
  readonly tokens = new TokensDialog(this.page)
  readonly sync = new SyncStatus(this.page)
  readonly conflicts = new ConflictDialog(this.page)
  readonly setAsideEdits = new SetAsideDialog(this.page)
  readonly comments = new CommentsPanel(this.page)
  readonly beside = new Beside(this.page)
  readonly history = new HistoryPanel(this.page)
  readonly consultation = new Consultation(this.page)
  readonly adoption = new Adoption(this.page)
  readonly publishing = new PublishDialog(this.page)
  readonly materials = new MaterialsPage(this.page)
  readonly verify = new VerifyPage(this.page)
  readonly progress = new ProgressPage(this.page)
  readonly summary = new SummaryNote(this.page)
  readonly year = new YearPage(this.page)
  readonly polish = new Polish(this.page)
  readonly suggesting = new Suggesting(this.page)
  readonly reuse = new Reuse(this.page)
  readonly federation = new FederationPage(this.page)

  /** The plan's text while the editor is loading. */
  readonly firstText = new Screen(this.root.locator('.first-text'))
  readonly firstTextBlocks = this.firstText.root.locator('> *')
  readonly editableText = this.root.locator('.tiptap[contenteditable=true]')
  readonly readOnlyText = this.root.locator('.tiptap[contenteditable=false]')
  readonly loadingPanel = this.root.locator('.plan-loading')

  /** Types at the end of the block with this text. */
  async append(block: string, text: string): Promise<void> {
    await new Editor(this.page).clickEnd(block)
    await this.page.keyboard.insertText(text)
  }

  /** Replaces `text` where it follows `prefix`. */
  async replace(prefix: string, text: string, replacement: string): Promise<void> {
    await this.editableText.focus()
    await new Editor(this.page).selectAfter(prefix, text)
    await this.page.keyboard.insertText(replacement)
  }
}
