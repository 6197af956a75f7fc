package io.intarsia.text;

import static org.apache.lucene.search.DocIdSetIterator.NO_MORE_DOCS;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Budget;
import io.intarsia.library.search.TextIndex;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.util.Iterator;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.BytesTermAttribute;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;

/** Writes the full-text index, one document for each content. */
final class LuceneUpdate implements TextIndex.Update {
  private static final int BUFFER_MEGABYTES = Math.max(1, Budget.scaled(48));

  /** Segments are read as a whole when they are re-encrypted. */
  private static final int MAX_SEGMENT_MEGABYTES = 512;

  private static final FieldType WORDS = new FieldType();

  static {
    WORDS.setTokenized(true);
    WORDS.setOmitNorms(true);
    WORDS.setIndexOptions(IndexOptions.DOCS);
    WORDS.freeze();
  }

  private final Coordination.Held lock;
  private final IndexWriter writer;
  private final FingerprintSet known = new FingerprintSet();

  private LuceneUpdate(Coordination.Held lock, IndexWriter writer) throws IOException {
    this.lock = lock;
    this.writer = writer;
    visit(content -> known.add(LuceneText.fingerprint(content)));
  }

  /** Opens a store's index, or recreates an unreadable one. Takes ownership of the lock. */
  static LuceneUpdate begin(BlobStore blobs, Coordination.Held lock) throws IOException {
    LuceneUpdate begun = null;
    try {
      try {
        begun = open(blobs, lock);
      } catch (IOException e) {
        if (!LuceneText.isUnusable(e)) {
          throw e;
        }
        DebugLog.retry("the text index is unusable", e);
        for (String key : blobs.list(BlobDirectory.FOLDER)) {
          blobs.delete(key);
        }
        begun = open(blobs, lock);
      }
      return begun;
    } finally {
      if (begun == null) {
        lock.close();
      }
    }
  }

  private static LuceneUpdate open(BlobStore blobs, Coordination.Held lock) throws IOException {
    IndexWriter writer = new IndexWriter(new BlobDirectory(blobs), config());
    try {
      return new LuceneUpdate(lock, writer);
    } catch (IOException e) {
      writer.rollback();
      throw e;
    }
  }

  private static TieredMergePolicy merging() {
    return new TieredMergePolicy().setMaxMergedSegmentMB(MAX_SEGMENT_MEGABYTES);
  }

  private static IndexWriterConfig config() {
    return new IndexWriterConfig(null)
        .setRAMBufferSizeMB(BUFFER_MEGABYTES)
        .setMergePolicy(merging())
        .setMergeScheduler(new SerialMergeScheduler());
  }

  /** Visits the contents that were not removed. */
  private void visit(IoConsumer<BytesRef> visitor) throws IOException {
    try (DirectoryReader reader = DirectoryReader.open(writer)) {
      for (LeafReaderContext leaf : reader.leaves()) {
        Bits live = leaf.reader().getLiveDocs();
        BinaryDocValues contents = DocValues.getBinary(leaf.reader(), LuceneText.CONTENT);
        for (int next = contents.nextDoc(); next != NO_MORE_DOCS; next = contents.nextDoc()) {
          if (live == null || live.get(next)) {
            visitor.accept(contents.binaryValue());
          }
        }
      }
    }
  }

  @Override
  public boolean has(Fingerprint content) {
    return known.contains(content);
  }

  @Override
  public void add(Fingerprint content, byte[] bytes) throws IOException {
    BytesRef id = new BytesRef(content.toBytes());
    Document document = new Document();
    document.add(new StringField(LuceneText.CONTENT, id, Field.Store.NO));
    document.add(new BinaryDocValuesField(LuceneText.CONTENT, id));
    document.add(new Field(LuceneText.WORD, new Tokens(Words.ofFile(bytes).iterator()), WORDS));
    writer.addDocument(document);
  }

  @Override
  public void retain(FingerprintSet contents) throws IOException {
    boolean[] isChanged = {false};
    visit(content -> {
      if (!contents.contains(LuceneText.fingerprint(content))) {
        isChanged[0] = true;
        writer.deleteDocuments(new Term(LuceneText.CONTENT, BytesRef.deepCopyOf(content)));
      }
    });
    if (isChanged[0]) {
      writer.forceMergeDeletes();
    }
  }

  @Override
  public void eraseRemoved() throws IOException {
    writer.getConfig().setMergePolicy(merging().setForceMergeDeletesPctAllowed(0));
    writer.forceMergeDeletes();
  }

  @Override
  public void cover(TextIndex.ReadVersions versions) {
    writer.setLiveCommitData(CoveredVersions.write(versions));
  }

  /** Makes what was added durable, also after a failure. */
  @Override
  public void close() throws IOException {
    known.clear();
    try (lock) {
      writer.close();
    }
  }

  /** Gives Lucene the words of a document. */
  private static final class Tokens extends TokenStream {
    private final BytesTermAttribute term = addAttribute(BytesTermAttribute.class);
    private final Iterator<BytesRef> words;

    Tokens(Iterator<BytesRef> words) {
      this.words = words;
    }

    @Override
    public boolean incrementToken() {
      if (!words.hasNext()) {
        return false;
      }
      clearAttributes();
      term.setBytesRef(words.next());
      return true;
    }
  }
}
