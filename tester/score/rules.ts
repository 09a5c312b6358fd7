/** The points of a whole lab part, and its weight unless the course gives it another. */
export const LAB_POINTS = 100;
