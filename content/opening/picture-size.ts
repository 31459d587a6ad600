/** Of each kata's picture, in pixels. The map needs it without the code that draws them. */
export const pictureSize = { width: 216, height: 64 };
