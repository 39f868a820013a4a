import type { LinkEndReason, RefusalCode } from '#shared/plan/validation/refusals.ts'
import { type Messages, messages } from './messages.ts'

type Sentences = Record<RefusalCode | `link-${LinkEndReason}`, string>

/** What happened and what to do next, for each refusal. */
export const refusals: Messages<Sentences> = messages({
  'zh-Hans': {
    'signed-out': '您的登录已失效。请向主席要一个新链接；本机上的文字还在。',
    'not-allowed': '您的身份不能做这件事。需要时请联系主席。',
    'plan-frozen': '文档正在表决或已经通过，不再接受修改。您的文字已另存在本机。',
    'not-found': '找不到，或者您无权查看。',
    malformed: '内容不完整或格式不对，没有保存。请刷新后再试。',
    'too-large': '内容太大，没有保存。请分成几次。',
    'share-full': '您提交的内容太多，没有保存。',
    'group-share-full': '这份计划的内容太多，没有保存。',
    'too-many': '操作太频繁，请稍等一分钟再试，内容不会丢。',
    'foreign-client-id': '这台设备的编辑身份与他人冲突，请刷新页面；您的文字已另存在本机。',
    'old-schema': '页面版本太旧，请刷新后继续编辑。',
    'foreign-origin':
      '服务器不接受从这个网址发来的请求。请改用邀请链接里或服务器启动时显示的网址；要用现在这个，请安装人员把它设为 GONGNI_URL。',
    'link-invalid': '链接无效、已过期或已撤销。请向主席要一个新的。',
    'link-expired': '链接已过期，请向主席要一个新链接。',
    'link-full': '这个邀请链接的人数已满，请向主席要一个新链接。',
    'link-revoked': '链接已被撤销，请向主席要一个新链接。',
    'link-used': '委员会已经建立，这个链接已经用过。请打开主席发的链接。',
    'name-taken': '委员会里已有人用这个姓名。如果是同名，请加以区别（如加部门）。',
    'approval-required': '需要主席先确认是您本人。',
    'committee-required': '请填上您所在工会的名称。',
    conflict: '内容刚刚有变化，请看过最新的再试。',
    'server-fault': '服务器出了问题，这次没有办成。请稍后再试；本机上的文字还在。',
    closed: '这一项已经结束，不再接受新的内容。',
    'thread-opened': '您写的时候这条意见是内部的，现在已经公开，所以没有发出。仍要发表，请复制后重新回复。',
    'consultation-closed': '征求意见已截止。如需补充，请联系主席延长期限后重试。',
    'comments-unanswered': '还有意见没有答复，请先处理。',
    'conflicts-undecided': '还有“同时修改”没有确定，请先处理。',
    'two-totals': '计划有两个不同的合计，请先在定稿前检查里改成一个。',
    'text-changed': '正文与您看到的不一致。请刷新页面，核对后再试。',
    'not-on-roster': '不在本次表决名单中，不能投票。',
    'already-voted': '已经投过票，这一票未计入。本人可以改票。',
    'vote-not-open': '表决还没有开始。',
    'vote-closed': '表决已经结束，这次提交未计入。',
    'votes-outstanding': '未投的票还可能改变结果，请等到截止时间。',
    'roster-invalid': '名单有重复、有人已退出或与应到人数不符，请核对。',
    'tally-invalid': '票数之和应等于实到人数，实到不能多于应到。',
    'images-missing': '有图片还没有上传完。请让插入图片的人联网打开计划，或删除无法显示的图片。',
    'tellers-required': '请指定主席以外的监票人。',
    'images-erased': '正文里有已被清除的照片。请删除无法显示的图片，再提交表决。',
    'plan-void': '这份计划的表决结果已无效，重新通过后才能填报。',
    'year-closed': '这份计划已总结，不能再填报或修订。',
    'date-invalid':
      '日期不对，请核对年份。会议不能晚于今天，修订不能早于原稿通过；截止时间须在今后一年内；填报日期不能离计划的时间太远。',
    'date-before-consultation':
      '会议日期不能早于开始征求意见的那一天，因为会议记录会写明草案在表决前征求了意见。',
    'date-before-notice':
      '会议日期不能早于会议通知的日期。请核对这两个日期；通知的日期在“文件”的会议信息里。',
    'date-out-of-order': '会议日期不能早于这份计划的上一次表决，也不能晚于下一次表决或公示开始的那一天。',
    'record-again': '未通过的表决不能更正为通过。请核对正文后，重新“提交表决”。',
    'key-lost': '这份计划是从设备恢复的，原来的签名密钥已丢失，不能再生成存档凭证。通过稿（Word）仍可核对。',
    'clock-wrong': '服务器的日期看来不对，这一步没有记录。请把运行共拟的那台电脑的时间调准，再试一次。',
    moving: '委员会搬到了新网址，这里不再接受修改。请回首页查看新网址。',
  },
  'zh-Hant': {
    'signed-out': '您的登入已失效。請向主席索取新的連結；本機上的文字還在。',
    'not-allowed': '您的身分不能執行這項操作，有需要請聯絡主席。',
    'plan-frozen': '文件正在表決或已經通過，不再接受修改。您的文字已另存於本機。',
    'not-found': '找不到，或您無權檢視。',
    malformed: '內容不完整或格式不符，未儲存。請重新整理後再試。',
    'too-large': '內容太大，未儲存。請分幾次進行。',
    'too-many': '操作過於頻繁，請稍候一分鐘再試，內容不會遺失。',
    'foreign-client-id': '這台裝置的編輯身分與他人衝突，請重新整理；您的文字已另存於本機。',
    'link-invalid': '連結無效、已過期或已撤銷。請向主席索取新的連結。',
    'link-expired': '連結已過期，請向主席索取新的連結。',
    'link-full': '這個邀請連結的人數已滿，請向主席索取新的連結。',
    'link-revoked': '連結已被撤銷，請向主席索取新的連結。',
    'link-used': '委員會已經建立，這個連結已使用過。請開啟主席傳的連結。',
    'name-taken': '委員會裡已有人用這個姓名。如果是同名，請加以區別（如加上部門）。',
    conflict: '內容剛剛有變動，請看過最新內容再試。',
    'server-fault': '伺服器發生問題，這次未能完成。請稍後再試；本機上的文字還在。',
    'comments-unanswered': '還有意見尚未答覆，請先處理。',
    'conflicts-undecided': '還有「同時修改」尚未確定，請先處理。',
    'two-totals': '計畫有兩個不同的合計，請先在定稿前檢查裡改成一個。',
    'text-changed': '內文與您看到的不一致。請重新整理，核對後再試。',
    'vote-not-open': '表決尚未開始。',
    'votes-outstanding': '未投的票仍可能改變結果，請等到截止時間。',
    'images-missing': '有圖片尚未上傳完成。請插入圖片的人連線開啟計畫，或刪除無法顯示的圖片。',
    'images-erased': '正文裡有已被清除的照片。請刪除無法顯示的圖片，再提交表決。',
    'key-lost': '這份計劃是從裝置恢復的，原來的簽名金鑰已遺失，不能再產生存檔憑證。通過稿（Word）仍可核對。',
    'clock-wrong': '伺服器的日期看來不對，這一步沒有記錄。請把執行共擬的那部電腦的時間調準，再試一次。',
  },
  en: {
    'signed-out':
      'You are no longer signed in. Ask the chair for a new link; what you typed is still on this device.',
    'not-allowed': 'Your role may not do this. Ask the chair if you need to.',
    'plan-frozen':
      'The document is being voted on or adopted and takes no more changes. Your words are kept on this device.',
    'not-found': 'Not found, or not open to you.',
    malformed: 'The content was incomplete or malformed and was not saved. Reload and try again.',
    'too-large': 'That is too large and was not saved. Do it in parts.',
    'share-full': 'Your share of this plan is full.',
    'group-share-full': 'This plan is full.',
    'too-many': 'Too many requests. Wait a minute and try again; nothing is lost.',
    'foreign-client-id':
      'This device’s editing identity clashes with another’s. Reload; your words are kept on this device.',
    'old-schema': 'This page is out of date. Reload to go on editing.',
    'foreign-origin':
      'The server takes no requests from this address. Use the one in your invitation, or the one that the server shows when it starts. To use this one, ask its operator to set GONGNI_URL to it.',
    'link-invalid': 'The link is invalid, expired or revoked. Ask the chair for a new one.',
    'link-expired': 'This link has expired. Ask the chair for a new one.',
    'link-full': 'This invitation is full. Ask the chair for a new link.',
    'link-revoked': 'This link was revoked. Ask the chair for a new one.',
    'link-used': 'The committee exists already and this link was used. Open the chair’s link.',
    'name-taken':
      'Somebody in the committee has this name. If you are a namesake, add something, such as your department.',
    'approval-required': 'The chair has to confirm first that it is you.',
    'committee-required': 'Please give the name of your committee.',
    conflict: 'This has just changed. Look at the latest and try again.',
    'server-fault':
      'The server had a fault and could not do this. Try again in a while; your words are kept on this device.',
    closed: 'This is closed and takes nothing more.',
    'thread-opened':
      'You wrote this in an internal thread, which is now open to everybody, so it was not sent. To send it anyway, copy it into a new reply.',
    'consultation-closed': 'The consultation has closed. Ask the chair to extend it, then try again.',
    'comments-unanswered': 'Answer the open comments first.',
    'conflicts-undecided': 'Decide the conflicting edits first.',
    'two-totals': 'The plan has two different totals. Settle that in the last look first.',
    'text-changed': 'The text differs from the one you saw. Reload, check it and try again.',
    'not-on-roster': 'Only people on the voting roster can vote.',
    'already-voted': 'A vote was already cast, so this one was not counted. The voter can change it.',
    'vote-not-open': 'The vote has not started yet.',
    'vote-closed': 'The vote has closed, so this was not counted.',
    'votes-outstanding': 'The missing votes could change the result. Wait until the deadline.',
    'roster-invalid': 'The roster has a duplicate, a former member or the wrong number of people.',
    'tally-invalid': 'The votes must add up to the number present, which cannot exceed the number eligible.',
    'images-missing':
      'An image has not finished uploading. Ask whoever added it to open the plan online, or delete it.',
    'tellers-required': 'Name tellers other than the chair.',
    'images-erased':
      'The text has a photo that was erased. Delete the image that cannot be shown, then submit again.',
    'plan-void': 'This plan’s adoption is void. It takes reports once it is adopted again.',
    'year-closed': 'This plan is closed and takes no more reports or amendments.',
    'date-invalid':
      'Check the date and its year. A meeting cannot be after today, or an amendment before its original. A deadline must be within the coming year, and a report near the plan’s period.',
    'date-before-consultation':
      'The meeting cannot be before the day on which the consultation began. Its minutes say that the draft was open for comment first.',
    'date-before-notice':
      'The meeting cannot be before the date of its notice. Check both dates. The notice’s is among the meeting details in Files.',
    'date-out-of-order':
      'The meeting cannot be before this plan’s previous vote, or after its next vote or the start of its public notice.',
    'record-again':
      'A correction cannot make a failed vote pass. Check the text, then use “Put to vote” again.',
    'key-lost':
      'This plan was recovered from devices without its signing key, so it has no bundle. Its adopted Word file can still be checked.',
    'clock-wrong':
      'The server’s date seems wrong, so this was not recorded. Set the clock of the computer that runs Gongni, then try again.',
    moving: 'The committee has a new address, and this one takes no more edits. Home shows the way there.',
  },
})

/** Follows the sentence for 'clock-wrong'. */
export const serverDateWords = messages({
  'zh-Hans': { shows: (date: string) => `服务器认为今天是 ${date}。` },
  en: { shows: (date: string) => ` The server thinks that today is ${date}.` },
})
