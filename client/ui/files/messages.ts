import { messages } from '../../i18n/messages.ts'

export const fileWords = messages({
  'zh-Hans': {
    image: '图片',
    insertImage: '插入图片',
    size: '大小',
    alt: '替代文字',
    remove: '删除图片',
    notPasted: '其中的图片没有粘贴进来。请单独复制每张图片，或用“导入”打开 Word 文件。',
    unavailable: '图片暂时无法显示：当前离线，或对方还没有上传完。',
    notAdded: (name: string) => `未能添加“${name}”。`,
    problems: {
      'too-large': '文件超过 10 MB，请压缩后再试。',
      'too-many-pixels': '图片尺寸过大，请缩小后再试。',
      unsupported: '只支持图片、PDF 和 Office（WPS）文件。',
      'not-an-image': '不支持这种格式，请使用 JPG、PNG 或 GIF 图片。',
      damaged: '文件已损坏或无法读取。',
    },
  },
  'zh-Hant': {
    notPasted: '其中的圖片沒有貼上。請個別複製每張圖片，或用「匯入」開啟 Word 檔案。',
    unavailable: '圖片暫時無法顯示：目前離線，或對方尚未上傳完成。',
    notAdded: (name: string) => `無法加入「${name}」。`,
    problems: {
      unsupported: '僅支援圖片、PDF 和 Office（WPS）檔案。',
      'not-an-image': '不支援這種格式，請使用 JPG、PNG 或 GIF 圖片。',
      damaged: '檔案已損毀或無法讀取。',
    },
  },
  en: {
    image: 'Image',
    insertImage: 'Insert image',
    size: 'Size',
    alt: 'Alt text',
    remove: 'Delete image',
    notPasted: 'Images were not pasted. Copy each image on its own, or import the Word file.',
    unavailable: 'Image unavailable: you are offline, or it has not finished uploading.',
    notAdded: (name: string) => `Could not add “${name}”. `,
    problems: {
      'too-large': 'The file is over 10 MB. Compress it and try again.',
      'too-many-pixels': 'The image has too many pixels. Scale it down and try again.',
      unsupported: 'Only images, PDF and Office files are supported.',
      'not-an-image': 'This format is not supported. Use a JPG, PNG or GIF image.',
      damaged: 'The file is damaged or cannot be read.',
    },
  },
})
